scenario: ring-process-five-starts
format: 1
question: Process 5 on a ring of eight starts an election. Which messages are sent?
expected: >
  Two laps, 2n = 16 messages: ELECTION eight times, with a list to which each process adds itself, then COORDINATOR eight times.
  Process 8 leads.

seed: 42
stop: {when: quiescent}
ties: canonical

network:
  latency: 10ms

nodes:
  p:
    run: ring
    count: 8
    params: {initial-leader: none, elect-on-start: false}

workload:
  - {at: 1s, do: elect, node: p5}

expect:
  - {always: at-most-one-leader}
  - {eventually: leader-agreed, within: 5s}
  - {at: end, metric: election.messages, min: 16, max: 16, as-written: true}

measure: [election.messages, election.duration, election.count]
