question: Does the subscriber survive when quotes stay away?
use: lab.yaml
stop: {at: 15s}
chaos: {kinds: [cut, loss], faults: 1..2, for: 2s..11s, from: 500ms, to: 12s}
