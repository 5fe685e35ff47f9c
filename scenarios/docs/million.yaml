stop: {at: 1100s, max-events: 1000000000}
network: {latency: 5ms..20ms, order: any}
nodes:
  seed: {run: gossip-seed, count: 3, params: {list-limit: 50}}
  peer:
    run: gossip-peer
    count: 1000000
    start: {every: 1ms}
    params: {attach: uniform, links: 3, messages: 0, liveness-every: never}
workload: [{at: 1010s, do: say, node: peer1}]
expect: [{at: end, metric: gossip.coverage, min: 100%}]
