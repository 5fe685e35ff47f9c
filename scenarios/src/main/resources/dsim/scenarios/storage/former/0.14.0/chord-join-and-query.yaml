scenario: chord-join-and-query
format: 1
question: Nodes join a ring. Can each stored value be read through another node?
expected: >
  Yes. A newcomer finds its place through the first node and takes over the keys before it, so every key is found at its owner.
  The ring is in order when all have joined.

stop: {done-between: 60s..1h}
network: {latency: 5ms..20ms}

nodes:
  n: {run: chord, count: 10, start: {every: 4s}, params: {successors: 2}}

workload:
  - {at: 11700ms, do: put, node: n1, key: tomfarris/25138611948, value: Farris}
  - {at: 11800ms, do: put, node: n2, key: breezyreid/25239281951, value: Reid}
  - {at: 11900ms, do: put, node: n3, else: n2, key: steveramsey/25237251970, value: Ramsey}
  - {at: 50s, do: get, node: n9, else: n2, key: tomfarris/25138611948}
  - {at: 51s, do: remove, node: n8, else: n1, key: breezyreid/25239281951}
  - {at: 52s, do: get, node: n7, else: n2, key: breezyreid/25239281951}
  - {at: 53s, do: get, node: n6, else: n1, key: steveramsey/25237251970}

expect:
  - {finally: ordered-ring}
  - {finally: successors-right}
  - {finally: keys-at-their-owner}
  - {always: lookups-right}
  - {linearizable: map}

measure: [chord.path-length, chord.keys, chord.maintenance]
