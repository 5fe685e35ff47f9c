scenario: ring-bug-no-skip
format: 1
question: >
  An exercise. A sixth node joins five others and is to lead, while another one dies. These nodes have a bug: when does it show, and
  what is missing in their code?
expected: >
  All live nodes follow the new one within 3 s. With bug=none in both groups they do; now one seed in sixteen fails.

seed: 1
stop: {at: 15s}

network: {latency: 5ms..40ms}

nodes:
  p: {run: ring, count: 5, params: {bug: no-skip, answer-within: 100ms, initial-leader: none}}
  late: {run: ring, start: {at: 5s}, params: {bug: no-skip, answer-within: 100ms, initial-leader: none}}

faults:
  - {at: 5.2s, crash: p1}

expect:
  - {eventually: leader-agreed, within: 3s, after: calm,
     says: "In this run, all running nodes agree on a leader in time; 'dsim hunt ring-bug-no-skip' finds the bug."}
  - {finally: leader-agreed}
