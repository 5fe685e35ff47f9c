stop: {at: 100ms}
network: {latency: 1ms}
nodes:
  p:
    run: bully
    count: 2
    params: {answer-within: 10ms, coordinator-within: 200ms, probe-every: never, elect-on-start: false}
workload: [{at: 1ms, do: elect, node: p1}]
faults: [{at: 50ms, crash: p2}]
expect: [{eventually: leader-agreed, after: crash, within: 10s}]
