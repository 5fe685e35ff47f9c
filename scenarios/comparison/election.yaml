question: The leader of 16 nodes has crashed, and the lowest node notices it. How many messages does the election take?
stop: {when: quiescent}
network: {latency: 10ms}
nodes:
  p: {run: bully, count: 16, params: {initial-leader: highest, probe-every: never, answer-within: 1s}}
faults: [{at: 500ms, crash: p16}]
workload: [{at: 1s, do: elect, node: p1}]
expect: [{finally: leader-agreed}]
measure: [messages.sent]
