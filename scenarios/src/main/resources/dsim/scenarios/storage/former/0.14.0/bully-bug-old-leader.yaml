scenario: bully-bug-old-leader
format: 1
question: An exercise. These nodes have a bug; with which faults does it show, and what is wrong in their code?
expected: >
  All nodes agree on a leader within 15 s after the last crash. With nodes.p.params.bug=none they do; now one seed in seventy
  fails.

seed: 1
stop: {at: 40s}

network: {latency: 5ms..20ms}

nodes:
  p:
    run: bully
    count: 5
    params: {bug: old-leader, initial-leader: highest, probe-every: never}

workload:
  - {at: 3s, do: elect, node: p1}
  - {at: 7s, do: elect, node: p2}
  - {at: 11s, do: elect, node: p1}
  - {at: 15s, do: elect, node: p2}

chaos: {kinds: [crash], faults: 1..4, for: 100ms..3s, to: 20s}

expect:
  - {eventually: leader-agreed, within: 15s, after: calm,
     says: "In this run, all running nodes agree on a leader in time; 'dsim hunt bully-bug-old-leader' finds the bug."}
