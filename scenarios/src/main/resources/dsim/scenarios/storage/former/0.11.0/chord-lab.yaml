scenario: chord-lab
format: 1
question: Nodes join a ring. Can each value be read through another node?
expected: >
  Yes. A newcomer takes over the keys before it, and the fingers that start there now point at the newcomer. Each hop of a lookup follows
  the finger that comes closest to the key.

stop: {done-between: 2min..20min}
network: {latency: 5ms..20ms}

nodes:
  n:
    run: chord
    count: 16
    start: {every: 3s}
    # With few successors, a lookup needs the fingers. The timeout lets TCP repeat a lost segment several times.
    params: {transport: stream, bits: 8, identifiers: random, successors: 2, answer-within: 10s, stabilise-every: 1s..3s, tries: 3}

workload:
  - {at: 12s, do: put, node: n1, else: {running: n}, key: apple, value: red}
  - {at: 90s, do: put, node: n2, else: {running: n}, key: lime, value: green}
  - {at: 100s, do: get, node: n9, else: {running: n}, key: apple}
  - {at: 101s, do: get, node: n6, else: {running: n}, key: lime}

expect:
  - {finally: ordered-ring}
  - {finally: successors-right}
  - {finally: keys-at-their-owner}
  - {finally: values-kept}
  - {finally: requests-done}
  - {linearizable: map}

measure: [chord.path-length, chord.keys]
