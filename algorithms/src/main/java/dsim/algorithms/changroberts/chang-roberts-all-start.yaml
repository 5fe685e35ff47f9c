scenario: chang-roberts-all-start
format: 1
question: >
  Eight processes form a ring in random order, and all start an election at once. How many messages does the algorithm of
  Chang and Roberts need?
expected: >
  A process forwards only ids above its own. It takes from 2n − 1 = 15 ELECTION, if each process is followed by the next higher
  one, to n(n + 1)/2 = 36, if by the next lower one; n·H(n) = 21.7 on average over all placements; and n = 8 COORDINATOR. If all
  ids went all the way round (Le Lann 1977), it would be n² = 64.

seed: 42
stop: {when: quiescent}

network:
  latency: 10ms

nodes:
  p:
    run: chang-roberts
    count: 8
    identity: {days: 0..366, su-id: 1000000..9999999}

expect:
  - {always: at-most-one-leader}
  - {always: lower-never-leads}
  - {eventually: leader-agreed, within: 200ms, as-written: true}
  - {at: end, metric: election.messages, min: 23, max: 44, as-written: true}
  - {finally: leader-agreed}

measure: [election.messages, election.duration, election.count]
