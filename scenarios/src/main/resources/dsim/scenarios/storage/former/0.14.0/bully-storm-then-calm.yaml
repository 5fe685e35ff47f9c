scenario: bully-storm-then-calm
format: 1
question: A minute of crashes, pauses, partitions, loss and duplicates, then no more faults. Does the group agree on a leader?
expected: >
  During the faults anything may happen, two leaders included. After the last one all nodes agree within 11.5 s: the sum of what a node
  may wait for, to detect the failure (4 s), for an election that fails (4.5 s), and for the election of the highest node (3 s).

seed: 11
stop: {at: 90s}

network:
  latency: {dist: lognormal, median: 10ms, p99: 80ms}
  order: any

nodes:
  p:
    run: bully
    count: 9
    clock: {offset: -50ms..50ms, drift: -50ppm..50ppm}

faults:
  - {at: 0s, for: 60s, loss: {between: [p, p], p: 2%}}
  - {at: 0s, for: 60s, duplicate: {between: [p, p], p: 1%}}
  - {at: 5s, crash: leader}
  - {at: 9s, restart: last-crashed}
  - {at: 12s, for: 3s, pause: leader}
  - {at: 18s, for: 6s, loss: {between: [p, p], p: 40%}}
  - {at: 20s, for: 5s, partition: {of: p, into: 2}}
  - {at: 27s, for: 4s, duplicate: {between: [p, p], p: 50%}}
  - {at: 30s, crash: {pick: 3, of: p}}
  - {at: 33s, restart: last-crashed, state: lost}
  - {at: 36s, for: 5s, cut: {from: leader, to: p}}
  - {at: 43s, for: 6s, slow: {between: [p, p], factor: 20}}
  - {at: 51s, for: 4s, crash: leader}
  - {at: 60s, clock: {node: p3, step: 30s}}            # the last fault

expect:
  - {always: lower-never-leads}
  - {eventually: leader-agreed, within: 12s, after: clock,
     says: "After the jump of the clock, all running nodes agree on a leader in time."}

measure: [election.messages, election.duration, election.count]
