question: Do the members agree on a new leader when theirs crashes?
stop: {at: 20s}
nodes:
  p:
    java: "Bully.java {n} {nn}"
    count: 5
    start: {every: 1s}
    watch:
      - {line: 'Leader is (\d+)', leader: $1}
faults:
  - {at: 8s, crash: leader}
expect:
  - {finally: leader-agreed, says: "At the end, all live members agree on the leader."}
