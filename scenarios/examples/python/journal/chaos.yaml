question: Does the store keep every write that it has confirmed when its power fails?
use: lab.yaml
chaos: {kinds: [power-loss], nodes: store, faults: 2..4, for: 100ms..500ms, from: 1s, to: 6s}
