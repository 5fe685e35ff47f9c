stop: {at: 3s}
nodes:
  n:
    python: "fingers.py {n}"
    count: 3
    watch:
      - {line: 'my id is (\d+)', id: $1}
      - {line: 'my successor is (\d+)', successor: $1}
      - {line: 'finger (\d+) -> (\d+)', successor: $2, key: $1}
expect: [{finally: successors-right}]
