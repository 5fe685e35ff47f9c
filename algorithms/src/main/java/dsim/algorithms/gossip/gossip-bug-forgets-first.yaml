scenario: gossip-bug-forgets-first
format: 1
question: >
  An exercise. Each of five peers says something, five seconds apart, and all others should hear it. These peers have a bug: with which
  faults does it show?
expected: >
  Every message reaches every peer. With nodes.peer.params.bug=none it does; now one seed in twenty fails.

seed: 1
stop: {at: 90s}

network: {latency: 5ms..20ms}

nodes:
  seed: {run: gossip-seed}
  peer:
    run: gossip-peer
    count: 5
    start: {at: 1s, every: 5s}
    params:
      bug: forgets-first
      seeds: seed
      attach: uniform
      links: 1
      spread: push
      push-every: 50ms
      push-rounds: 60
      messages: 1
      gossip-after: 25s

chaos: {kinds: [pause], faults: 1..5, for: 100ms..8s, from: 25s, to: 55s, nodes: peer}

expect:
  - {eventually: everyone-heard, says: "In this run, the messages arrive; 'dsim hunt gossip-bug-forgets-first' finds the bug."}

measure: [gossip.coverage]
