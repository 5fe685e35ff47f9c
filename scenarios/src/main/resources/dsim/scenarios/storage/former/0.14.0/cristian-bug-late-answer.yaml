scenario: cristian-bug-late-answer
format: 1
question: >
  An exercise. No estimate of the time of a server should be further off than its bound. These clients have a bug: when does it show?
expected: >
  Every estimate is within its bound. With nodes.c.params.bug=none it is; now one seed in twenty fails.

seed: 1
stop: {at: 30s}

network: {latency: 5ms..20ms}

nodes:
  server: {run: time-server}
  c:
    run: cristian
    count: 3
    params: {bug: late-answer, server: server, answer-within: 100ms, tries: 3, every: 1s}

chaos: {kinds: [crash, pause, loss, slow], faults: 1..4, for: 20ms..2s}

expect:
  - {always: within-bound, says: "No error exceeds its bound; 'dsim hunt cristian-bug-late-answer' finds the bug."}

measure: [clock.error, clock.bound]
