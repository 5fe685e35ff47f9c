scenario: gcd-connections-fail
format: 1
question: >
  Members close one incoming connection in ten at once, so that election messages and announcements get lost. Do they still agree
  on a leader?
expected: >
  A lost ELECTION looks like a dead member, and after a lost announcement a member follows the wrong leader: there are false
  alarms, and sometimes two leaders for some seconds. Only a leader answers probes, and a leader probes the members above it, so
  both errors are found. All agree again after the crash of the leader.

seed: 42
stop: {at: 60s}

network:
  latency: 5ms..20ms
  codec: always

nodes:
  g: {run: gcd, params: {dialect: f25}}
  p:
    run: gcd-bully
    count: 6
    start: {every: 1s}
    params: {gcd: g, unheard: 10%, dialect: f25}

faults:
  - {at: 30s, crash: leader}

expect:
  - {eventually: leader-agreed, within: 20s, after: crash, says: "All running members agree on a leader within {value} after the crash."}
  - {finally: leader-agreed, within: 20s}

measure: [election.messages, election.duration, election.count]
