question: Do the members agree on a new leader when theirs crashes?
stop: {at: 20s}
nodes:
  gcd: {python: gcd.py 23600}
  p:
    python: "bully.py localhost 23600 {n}"
    count: 4
    start: {at: 1s, every: 1s}
    watch:
      - {line: 'Leader is (\d+)', leader: $1}
faults:
  - {at: 8s, crash: leader}
expect:
  - {finally: leader-agreed, says: "At the end, all live members agree on the leader."}
