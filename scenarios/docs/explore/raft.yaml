stop: {at: 2s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 10ms..500ms, to: 500ms}
nodes: {n: {run: raft, count: 3}}
workload: [{at: 400ms, do: put, node: n, key: a, value: x}, {at: 1.5s, do: get, node: n, key: a}]
expect: [{always: one-leader-per-term}, {always: logs-agree}, {linearizable: map}, {finally: has-leader}]
