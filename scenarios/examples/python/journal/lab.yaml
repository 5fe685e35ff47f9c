question: Does the store keep every write that it has confirmed?
stop: {at: 8s}
nodes:
  store: {python: store.py 7001, host: store}
  client:
    python: writer.py 7001
    start: {at: 500ms}
    watch:
      - {line: 'put (\w+) (\S+)', begin: put, key: $1, value: $2}
      - {line: 'get (\w+)', begin: get, key: $1}
      - {line: STORED, end: none}
      - {line: 'VALUE (\S+)', end: $1}
expect:
  - {linearizable: map, says: "Every read returns the latest confirmed write."}
