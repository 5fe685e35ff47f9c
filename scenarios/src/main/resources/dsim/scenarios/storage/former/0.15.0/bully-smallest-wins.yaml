scenario: bully-smallest-wins
format: 1
question: >
  Twelve students are identified by (days to the next birthday, SU id), and the smallest identity wins, as in one published program.
  Who leads, and who takes over after a crash?
expected: >
  The student with the next birthday leads; the SU id breaks ties. When this node crashes the second takes over, and hands over again
  after the restart. No node ever follows one that it wins against. The order changes who leads, not the number of messages.

seed: 3
stop: {done-between: 25s..5min, recheck: true}

network:
  latency: 5ms..20ms

nodes:
  student:
    run: bully
    count: 12
    identity: {days: 0..366, su-id: 1000000..9999999}
    params: {order: smallest, initial-leader: highest}

faults:
  - {at: 5s, for: 10s, crash: leader}

expect:
  - {always: lower-never-leads}
  - {always: at-most-one-leader}
  - {eventually: leader-agreed, within: 6s, after: crash, as-written: true}
  - {eventually: leader-agreed, within: 6s, after: restart, as-written: true}
  - {eventually: leader-agreed, within: 9.9s, after: crash}    # before the old leader returns
  - {finally: leader-agreed}

measure: [election.messages, election.duration, election.count]
