scenario: raft-leader-crash
format: 1
question: Five nodes replicate a log while their leaders crash and messages are lost. Do they keep what was committed?
expected: >
  Yes. A new leader is elected within a second of each crash, since election timeouts are at most 300 ms and rarely collide. No two
  nodes ever commit different entries.

seed: 42
stop: {at: 20s}

network: {latency: 2ms..10ms, loss: 2%}

nodes:
  n: {run: raft, count: 5}

faults:
  - {at: 5s, for: 3s, crash: leader}
  - {at: 10s, for: 3s, crash: leader}

workload:
  - {at: 2s, do: append, node: n1, command: a}
  - {at: 6s, do: append, node: n2, command: b}
  - {at: 12s, do: append, node: n3, command: c}

expect:
  - {always: one-leader-per-term}
  - {always: logs-agree, says: "No two nodes commit different entries at the same index."}
  - {eventually: has-leader, within: 5s, after: crash}
