question: Is at most one peer in the critical section when messages are slow?
use: lab.yaml
chaos: {kinds: [slow], faults: 1..3, for: 200ms..2s, to: 5s}
