scenario: raft-bug-stale-read
format: 1
question: >
  An exercise. Clients write and read two keys through any node. These nodes have a bug: with which fault does a client read a value
  that has been replaced, and what is wrong in their code?
expected: >
  All answers are linearizable. With nodes.n.params.bug=none they are; now some seeds have a stale read.

seed: 1
stop: {at: 6s}

network: {latency: 2ms..10ms}

nodes:
  n: {run: raft, count: 3, params: {bug: stale-read}}

chaos: {kinds: [crash, cut, partition], faults: 1..3, for: 100ms..2s, to: 5s}

workload:
  - {at: 500ms, every: 20ms..200ms, until: 5s, do: put, node: {pick: 1, of: n}, key: {one-of: [a, b]}, value: {unique: v}}
  - {at: 500ms, every: 20ms..200ms, until: 5s, do: get, node: {pick: 1, of: n}, key: {one-of: [a, b]}}

expect:
  - {linearizable: map, says: "In this run, no client reads a replaced value; 'dsim hunt raft-bug-stale-read' finds the bug."}
