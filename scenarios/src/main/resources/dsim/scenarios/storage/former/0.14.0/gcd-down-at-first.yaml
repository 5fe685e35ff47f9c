scenario: gcd-down-at-first
format: 1
question: The GCD is unreachable for the first ten seconds. Does the group still form?
expected: >
  Each member tries again one second after a refused connection. All join within about a second after the start of the GCD, and
  the highest member leads a moment later.

seed: 42
stop: {at: 25s}

network:
  latency: 5ms..20ms
  codec: always

nodes:
  g: {run: gcd, start: {at: 10s}}
  p:
    run: gcd-bully
    count: 5
    start: {every: 300ms}
    params: {gcd: g}

expect:
  - {always: at-most-one-leader}
  - {eventually: leader-agreed, within: 18s, says: "All running members agree on a leader within {value}."}

measure: [election.messages, election.duration]
