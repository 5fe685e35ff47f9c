scenario: chord-partition
format: 1
question: A network of 20 nodes splits into halves for 40 s. What becomes of the ring?
expected: >
  Each half repairs its pointers and forms a ring of its own. When the network is whole again the two rings stay apart: neither knows a
  member of the other any more, and Chord has nothing that would bring them together.

stop: {at: 2min}
network: {latency: 10ms}

nodes:
  n: {run: chord, count: 20, params: {begin: complete}}

faults:
  - {at: 20s, for: 40s, partition: {of: n, into: 2}}

expect:
  - {eventually: separate-rings, within: 30s, after: partition, as-written: true}
  - {eventually: separate-rings, within: 50s, after: heal, as-written: true}
  - {eventually: two-rings, within: 20s, after: heal}

measure: [chord.maintenance]
