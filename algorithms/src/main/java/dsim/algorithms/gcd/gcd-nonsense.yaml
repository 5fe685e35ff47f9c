scenario: gcd-nonsense
format: 1
question: >
  The highest member of a group answers every request by invalid bytes and sends some to all others: truncated pickles, calls,
  values that contain themselves, and lengths that would fill the memory. Do the others still elect a leader?
expected: >
  Invalid bytes end their connection; they are counted and dropped. The invalid member never answers an election, so the second
  highest member leads after the timeout. No member crashes.

seed: 42
stop: {at: 30s}

network:
  latency: 5ms..20ms
  codec: always

nodes:
  g: {run: gcd}
  x:
    run: gcd-nonsense
    identity: [{days: 365, su-id: 9999999}]
    params: {gcd: g}
  p:
    run: gcd-bully
    count: 4
    start: {every: 500ms}
    params: {gcd: g}

expect:
  - {always: at-most-one-leader}
  - {finally: leader-agreed, says: "At the end, all running members that follow the protocol agree on a leader."}
  - {at: end, metric: messages.dropped, min: 50, as-written: true, says: "{value} messages are dropped."}

measure: [election.messages, election.duration, dropped.by-reason]
