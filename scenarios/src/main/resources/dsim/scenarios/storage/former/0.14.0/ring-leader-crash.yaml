scenario: ring-leader-crash
format: 1
question: The coordinator of a ring of eight nodes crashes and restarts. How many elections follow, and what does each cost?
expected: >
  All seven other nodes probe the coordinator once a second, so several notice the crash before the first COORDINATOR arrives, and
  each holds an election of its own: k elections cost k·(2·7 + 1) messages, one of each to the dead node. They do not disturb each
  other. The restarted node holds one more election, of 2·8 messages, and leads again.

seed: 42
stop: {at: 20s}

network:
  latency: 5ms..20ms

nodes:
  p:
    run: ring
    count: 8
    params: {probe-every: 1s, answer-within: 500ms, coordinator-within: 5s}

faults:
  - {at: 5s, for: 7s, crash: leader}

expect:
  - {always: lower-never-leads}
  - {eventually: leader-agreed, within: 4s, after: crash}
  - {eventually: leader-agreed, within: 4s, after: restart}

measure: [election.messages, election.duration, election.count]
