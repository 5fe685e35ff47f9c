scenario: raft-bug-lost-vote
format: 1
question: >
  An exercise. In Raft, no term has two leaders. These nodes have a bug: with which faults does one have two, and what is wrong in their
  code?
expected: >
  No term has two leaders. With nodes.n.params.bug=none none has; now one seed in several hundred does.

seed: 1
stop: {at: 10s}

network: {latency: 2ms..10ms}

nodes:
  n: {run: raft, count: 3, params: {bug: lost-vote}}

chaos: {kinds: [crash, cut, loss], faults: 1..30, for: 1ms..1s, to: 9s}

expect:
  - {always: one-leader-per-term, says: "In this run, no term has two leaders; 'dsim hunt raft-bug-lost-vote' finds the bug."}
