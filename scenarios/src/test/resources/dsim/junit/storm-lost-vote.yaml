stop: {at: 10s}
network: {latency: 2ms..10ms}
nodes:
  n: {run: raft, count: 3, params: {bug: lost-vote}}
chaos: {storm: true}
expect:
  - {always: one-leader-per-term}
  - {finally: has-leader}
