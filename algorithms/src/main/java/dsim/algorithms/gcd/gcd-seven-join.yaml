scenario: gcd-seven-join
format: 1
question: >
  Seven students join a group at its GCD, one after the other, each with a lower identity than those before. How many messages
  does this worst order cost?
expected: >
  Each member above the new one is asked, answers, and holds an election of its own: the k-th member costs (k − 1)(k + 1)
  messages. Together n(n − 1)(2n + 5)/6 = 133: ELECTION 56 times, OK 56 times, COORDINATOR 21 times. In the best order, ascending,
  it would be 21 announcements. The first member leads all the time.

seed: 42
stop: {at: 30s}

network:
  latency: 10ms
  codec: always

nodes:
  g: {run: gcd}
  p:
    run: gcd-bully
    count: 7
    identity:
      - {days: 300, su-id: 4000007}
      - {days: 300, su-id: 4000006}
      - {days: 201, su-id: 4000005}
      - {days: 120, su-id: 4000004}
      - {days: 77, su-id: 4000003}
      - {days: 20, su-id: 4000002}
      - {days: 1, su-id: 4000001}
    start: {every: 4s}
    params: {gcd: g, probe-after: never}

expect:
  - {finally: leader-agreed}
  - {always: lower-never-leads}
  - {at: end, metric: election.messages, min: 133, max: 133, as-written: true}

measure: [election.messages, election.duration, election.count]
