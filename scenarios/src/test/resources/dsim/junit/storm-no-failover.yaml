stop: {at: 40s}
nodes: {p: {run: bully, count: 4, params: {probe-every: never}}}
faults: [{at: 5s, for: 15s, crash: leader}]
chaos: {storm: true}
expect: [{eventually: leader-agreed, within: 6s, after: crash}]
