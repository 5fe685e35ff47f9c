question: Does every read return the latest completed write?
stop: {at: 30s}
nodes:
  backup: {python: replica.py 7002}
  primary: {python: replica.py 7001 7002, start: {at: 500ms}}
  c:
    python: "client.py {name} 7001 7002"
    count: 2
    start: {at: 1s, every: 200ms}
    watch:
      - {line: 'put (\w+) (\S+)', begin: put, key: $1, value: $2}
      - {line: 'get (\w+)', begin: get, key: $1}
      - {line: STORED, end: none}
      - {line: 'VALUE (\S+)', end: $1}
expect:
  - {linearizable: map, says: "Every answered read returns the latest write."}
