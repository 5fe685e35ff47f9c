question: Does the master survive a pause?
use: lab.yaml
chaos: {kinds: [pause], nodes: master, faults: 1, for: 1s..8s, from: 5s, to: 30s}
