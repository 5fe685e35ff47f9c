scenario: bully-partition-heals
format: 1
question: A partition splits nine nodes for ten seconds. Do they agree on one leader after it heals?
expected: >
  The part without the leader elects one of its own, so two nodes lead during the partition: Bully has no quorum. A leader probes the
  nodes above it, so the lower leader finds the higher one within 1 s + 1.5 s after the partition, and all agree on the highest.

seed: 7
stop: {at: 40s}

network:
  latency: 5ms..20ms

nodes:
  p:
    run: bully
    count: 9

faults:
  - {at: 10s, for: 10s, partition: {blocks: [[p1, p2, p3, p4], [p5, p6, p7, p8, p9]]}}

expect:
  - {eventually: leader-agreed, within: 5s, after: start, as-written: true}
  - {eventually: two-leaders, within: 10s, after: partition, as-written: true}
  - {eventually: leader-agreed, within: 8s, after: heal, says: "All running nodes agree on one leader within {value} after the partition ends."}

measure: [election.messages, election.duration, election.count]
