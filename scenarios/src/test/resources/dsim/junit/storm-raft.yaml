stop: {at: 10s}
network: {latency: 2ms..10ms}
nodes:
  n: {run: raft, count: 3, params: {bug: none}}
chaos: {storm: true}
expect:
  - {always: one-leader-per-term}
  - {finally: has-leader}
