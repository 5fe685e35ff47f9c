question: Do the members agree on a leader after some of them have restarted?
use: lab.yaml
faults: []
chaos: {kinds: [crash], nodes: p, faults: 1..3, for: 200ms..2s, from: 6s, to: 12s}
