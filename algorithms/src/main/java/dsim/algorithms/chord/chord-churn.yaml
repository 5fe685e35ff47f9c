scenario: chord-churn
format: 1
question: >
  Of 1,000 nodes, one fails every 2.5 s and another one joins. Each node repairs its pointers every 15 s to 45 s. What does a lookup notice?
expected: >
  Little. Stoica et al. (IEEE/ACM Trans. Networking 2003, table III) report 3.8 to 4.1 members that are asked, the owner counted, 0.05 to
  0.5 members that do not answer, and less than 1 failed lookup in 100, for nodes that fail every 2.5 s to 20 s.

stop: {at: 3min}
network: {latency: 50ms}

nodes:
  n:
    run: chord
    count: 1000
    params:
      begin: complete
      successors: 20
      stabilise-every: 15s..45s
      lookup-every: 100s
      session: 2500s
      absence: 10s

expect:
  - {at: end, metric: chord.failures, max: 1%}
  - {at: end, metric: chord.timeouts, max: 0.5, as-written: true, says: "On average, a lookup waits for {value} members that do not answer."}

measure: [chord.path-length, chord.timeouts, chord.failures, chord.maintenance]
