question: Does the map keep its acknowledged writes if all members stop, and a majority comes back?
stop: {at: 20s}
nodes:
  n:
    java: -Did={name} -cp target/classes:target/lib/* Member
    count: 5
    host: "{name}"
    start: {at: 0s, every: 3s}
    watch:
      - {line: '^role Leader', leader: self}
      - {line: '^(#\S+) put (\S+) (\S+)', begin: put, op: $1, key: $2, value: $3}
      - {line: '^(#\S+) get (\S+)', begin: get, op: $1, key: $2}
      - {line: '^(#\S+) ok (\S+)', end: $2, op: $1}
# n3 misses the last writes. n5 starts at 12 s with an empty log, and then n4 and n3 come back.
faults:
  - {at: 9500ms, for: 6s, crash: n3}
  - {at: 11500ms, crash: [n1, n2]}
  - {at: 11500ms, for: 2500ms, crash: n4}
expect:
  - {linearizable: map}
