stop: {at: 10s}
nodes:
  n:
    java: "-Did={name} -cp lib/* Member.java raft.xml"
    count: 3
    host: "{name}"
    start: {at: 0s, every: 500ms}
    watch:
      - {line: '^role Leader', leader: self}
      - {line: '^(#\S+) put (\S+) (\S+)', begin: put, key: $2, value: $3, op: $1}
      - {line: '^(#\S+) get (\S+)', begin: get, key: $2, op: $1}
      - {line: '^(#\S+) ok (\S+)', end: $2, op: $1}
faults: [{at: 4s, crash: leader}]
expect: [{linearizable: map}, {eventually: {prints: role Leader}, after: crash}]
