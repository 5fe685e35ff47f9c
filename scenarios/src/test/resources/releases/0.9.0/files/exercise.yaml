stop: {at: 2s}
nodes:
  n: {run: chord, count: 4, params: {bits: 6, ids: [3, 17, 40, 60], begin: complete, successors: 1, replicas: 1, stabilise-every: 1h}}
workload: [{at: 1s, do: lookup, node: n2, key: 9}]
expect: [{always: lookups-right}]
