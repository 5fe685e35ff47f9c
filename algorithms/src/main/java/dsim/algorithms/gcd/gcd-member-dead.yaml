scenario: gcd-member-dead
format: 1
question: The GCD lists a member that is dead and higher than all others. Can a live member lead?
expected: >
  The highest live member asks the dead one, is refused, and leads. It probes the dead member now and then. No member ever follows
  it.

seed: 42
stop: {at: 30s}

network:
  latency: 5ms..20ms
  codec: always

nodes:
  d: {run: gcd-member}
  g: {run: gcd, params: {listed: [d]}}
  p:
    run: gcd-bully
    count: 4
    start: {every: 2s}
    params: {gcd: g}

faults:
  - {at: 1ms, crash: d}

expect:
  - {always: at-most-one-leader}
  - {finally: leader-agreed, says: "At the end, a live member leads, and all live members follow it."}

measure: [election.messages, election.duration, election.count]
