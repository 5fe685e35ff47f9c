scenario: chord-paper-ring
format: 1
question: In the ring of the paper (Stoica et al. 2003), with 6 bits and ten members, which way does a lookup of 54 take from member 8?
expected: >
  Member 8 (n2) asks its finger 42 (n7), then 51 (n9), whose successor 56 (n10) owns 54: two members before the owner.

stop: {done-between: 2s..1min}
network: {latency: 10ms}

nodes:
  n:
    run: chord
    count: 10
    params: {bits: 6, ids: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56], begin: complete, successors: 1, replicas: 1, stabilise-every: 1h}

workload:
  - {at: 1s, do: lookup, node: n2, key: 54}

expect:
  - {always: lookups-right}
  - {finally: requests-done}
  - {at: end, metric: chord.path-length, min: 2, max: 2, as-written: true}
