scenario: election-under-loss
format: 1
question: >
  The leader of nine nodes has crashed, and the lowest node starts an election, while 5 % of all messages are lost. What does it cost
  to agree on a new leader, and does the agreement last?
expected: >
  The nodes agree, in most runs after 12 ms. But a lost probe looks like a crash, and starts another election. With probe-every: never,
  the agreement lasts, but about 3 runs in 100 never reach it. 'dsim measure elections --loss 5%' runs this scenario with each algorithm.

seed: 1
stop: {at: 30s, max-events: 1000000000}

network: {latency: 1ms, order: any, loss: 5%}

nodes:
  p:
    run: bully
    count: 9
    params: {initial-leader: highest, answer-within: 10ms, coordinator-within: auto, probe-every: 1s}

faults: [{at: 1us, crash: leader}]
workload: [{at: 2us, do: elect, node: p1}]

expect:
  - {eventually: leader-agreed, within: 29s, after: crash}
  - {finally: leader-agreed, within: 10s}

measure: [election.agreement, messages.sent, election.first]
