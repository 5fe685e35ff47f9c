scenario: gcd-leader-crash
format: 1
question: The leader of a group that met at a GCD crashes and restarts. Who leads in between, and how long is there no leader?
expected: >
  Each follower probes the leader after a random pause of 0.5 s to 3 s. The first one whose probe is refused joins again and holds
  an election. Dead members refuse connections at once, so the second highest member leads within 3 s after the crash. The old
  leader joins when it restarts, finds no member above itself, and takes over.

seed: 42
stop: {at: 30s}

network:
  latency: 5ms..20ms
  codec: always

nodes:
  g: {run: gcd}
  p:
    run: gcd-bully
    count: 5
    start: {every: 200ms}
    params: {gcd: g}

faults:
  - {at: 8s, crash: leader}
  - {at: 18s, restart: last-crashed}

expect:
  - {always: at-most-one-leader}
  - {finally: leader-agreed}
  - {eventually: leader-agreed, within: 8s, after: crash}
  - {eventually: leader-agreed, within: 8s, after: restart}

measure: [election.messages, election.duration, election.count]
