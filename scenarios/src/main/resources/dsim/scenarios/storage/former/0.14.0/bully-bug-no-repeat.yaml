scenario: bully-bug-no-repeat
format: 1
question: An exercise. These nodes have a bug; with which faults does it show, and what is missing in their code?
expected: >
  All nodes agree on a leader within 15 s after the last fault. With nodes.p.params.bug=none they do; now one seed in forty
  fails.

seed: 1
stop: {at: 40s}

network: {latency: 5ms..20ms}

nodes:
  p:
    run: bully
    count: 5
    params: {bug: no-repeat}

chaos: {kinds: [crash, pause, cut, loss], faults: 1..6, for: 100ms..5s, to: 20s}

expect:
  - {eventually: leader-agreed, within: 15s, after: calm,
     says: "In this run, all running nodes agree on a leader in time; 'dsim hunt bully-bug-no-repeat' finds the bug."}
