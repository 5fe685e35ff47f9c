scenario: bully-coordinator-collapses
format: 1
question: The coordinator of ten processes crashes and process 5 notices. Which messages are sent?
expected: >
  Five processes are above process 5, d = 5: ELECTION 15 times (5 of them to the dead process), OK 10 times, COORDINATOR 9 times:
  d² + n − 1 = 34 messages, and process 9 is the new coordinator.

seed: 42
stop: {when: quiescent}
ties: canonical

network:
  latency: 10ms

nodes:
  p:
    run: bully
    count: 10
    params: {initial-leader: highest, probe-every: never, answer-within: 1s, coordinator-within: 5s}

faults:
  - {at: 1s, crash: {last: p}}

workload:
  - {at: 2s, do: elect, node: p5, else: p1}    # with five processes or fewer, p1 notices

expect:
  - {always: at-most-one-leader}
  - {eventually: leader-agreed, within: 3s, after: crash, as-written: true}
  - {at: end, metric: messages.sent, min: 34, max: 34, as-written: true}
  - {finally: leader-agreed}

measure: [election.messages, election.duration, election.count]
