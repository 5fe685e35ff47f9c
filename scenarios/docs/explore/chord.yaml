# A known limit: an entry is lost if both nodes that hold it crash.
# To avoid the faults that show this limit, explore with: --faults late,loss,pause
stop: {at: 15s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..500ms, to: 500ms}
nodes: {n: {run: chord, count: 3, params: {begin: complete, bits: 8, successors: 2}}}
workload: [{at: 100ms, do: put, node: n1, key: a, value: x}, {at: 12s, do: get, node: n2, key: a}]
expect: [{finally: successors-right}, {linearizable: map}]
