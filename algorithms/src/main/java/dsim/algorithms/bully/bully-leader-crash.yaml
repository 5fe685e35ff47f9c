scenario: bully-leader-crash
format: 1
question: >
  The leader of seven nodes crashes and restarts 20 s later, while 1 % of all messages are lost. Who leads in between, and how
  many messages does it cost?
expected: >
  Each follower probes the leader once a second and waits 1.5 s for the answer, then 1.5 s for answers to its election: the second
  highest node leads 2.5 s to 4 s after the crash. A lost message causes a false alarm or another election, and a few more seconds
  without agreement. The old leader has the highest id and takes over as soon as it restarts. About one seed in 10,000 fails,
  such as 10152: if both its announcement and the next probe are lost, two nodes may lead for more than 4 s.

seed: 42
stop: {at: 45s}

network:
  latency: 5ms..20ms
  loss: 1%

nodes:
  p:
    run: bully
    count: 7
    params: {answer-within: 1.5s, coordinator-within: 3s, probe-every: 1s}

faults:
  - {at: 5s, crash: leader}
  - {at: 25s, restart: last-crashed}

expect:
  - {always: at-most-one-leader}
  - {eventually: leader-agreed, within: 20s, after: start}
  - {eventually: leader-agreed, within: 15s, after: crash}
  - {eventually: leader-agreed, within: 20s, after: restart}

measure: [election.messages, election.duration, election.count]
