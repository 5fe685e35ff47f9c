scenario: chord-half-dies
format: 1
question: Half of 1,000 nodes crash at the same moment. Do lookups still find the owner before anything is repaired?
expected: >
  Yes. Each node knows 20 successors, and the chance that all of them are dead is one in a million. A lookup asks about five live members,
  the owner counted, and waits for about five dead ones, as Stoica et al. report (IEEE/ACM Trans. Networking 2003).

stop: {at: 20s}
network: {latency: 10ms..50ms}

nodes:
  n:
    run: chord
    count: 1000
    params: {begin: complete, successors: 20, stabilise-every: 1h, lookup-every: 10s}

faults:
  - {at: 100ms, crash: {share: 50%, of: n}}

expect:
  - {at: end, metric: chord.failures, max: 2%}
  - {at: end, metric: chord.path-length, min: 3.5, max: 4.5, as-written: true}
  - {at: end, metric: chord.timeouts, min: 3.5, max: 6, as-written: true, says: "On average, a lookup waits for {value} members that do not answer."}

measure: [chord.path-length, chord.timeouts, chord.failures]
