# The crash has an effect with every seed, but without a workload there is no history to judge.
stop: {at: 10s}
nodes: {p: {run: raft, count: 3}}
chaos: {kinds: [crash], faults: 1..1}
expect: [{linearizable: map}]
