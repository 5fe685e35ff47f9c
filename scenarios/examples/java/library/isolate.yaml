# For release 1.1.4 of jgroups-raft: mvn -q compile -Draft.version=1.1.4.Final
# Then: dsim hunt isolate.yaml --no-shrink --no-variations
# The leader answers a read with a value that it could not replicate. The library's maintainers have not confirmed this failure.
question: Is the map linearizable if its leader is cut off while a write is on its way?
stop: {at: 20s}
nodes:
  n:
    java: >-
      -Did={name} -Dmembers=n1,n2,n3 -Dhosts=n1[7800],n2[7800],n3[7800] -Dkeys=1
      -cp target/classes:target/lib/* Member
    count: 3
    host: "{name}"
    start: {at: 0s, every: 1500ms}
    watch:
      - {line: '^role Leader', leader: self}
      - {line: '^role ', leader: other}
      - {line: '^(#\S+) put (\S+) (\S+)', begin: put, op: $1, key: $2, value: $3}
      - {line: '^(#\S+) get (\S+)', begin: get, op: $1, key: $2}
      - {line: '^(#\S+) ok (\S+)', end: $2, op: $1}
# All members have joined by 6 s. The next write after that starts the fault.
faults:
  - {at: 6s, when: {prints: put}, for: 6s, partition: {blocks: [leader, all]}}
expect:
  - {linearizable: map}
