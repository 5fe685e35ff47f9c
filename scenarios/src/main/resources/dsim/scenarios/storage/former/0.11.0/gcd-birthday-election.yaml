scenario: gcd-birthday-election
format: 1
question: Students join at a GCD, and the next birthday wins. Who leads, and why?
expected: >
  Each student registers its identity at the GCD, gets the list of members, and starts an election. The student with the fewest days to the
  next birthday wins, and a tie goes to the smaller SU id.

seed: 3
stop: {done-between: 30s..10min}

network: {latency: 5ms..20ms}

nodes:
  gcd: {run: gcd, params: {dialect: f24}}
  student:
    run: gcd-bully
    count: 5
    identity: {days: 1..365, su-id: 1000000..9999999}
    start: {every: 200ms}
    # Programs of f24 announce a leader in two formats. These students agree on one, so a winner need not send both.
    params: {order: smallest, dialect: f24, announcing: triple, inform-latecomers: true}

expect:
  - {always: lower-never-leads}
  - {finally: leader-agreed}

measure: [election.messages, election.duration, election.count]
