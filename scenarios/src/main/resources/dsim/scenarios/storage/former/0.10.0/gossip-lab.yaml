scenario: gossip-lab
format: 1
question: A peer crashes. Do all others get every message, and who reports the crash?
expected: >
  Each message reaches all peers, because TCP repeats what the network loses. A peer's message list stops every further copy. The
  neighbours of the crashed peer miss three replies, and report it to their seeds.

seed: 7
stop: {done-between: 150s..30min}
network: {latency: 5ms..50ms}

nodes:
  seed: {run: gossip-lab-seed, count: 3}
  peer:
    run: gossip-lab-peer
    count: 10
    start: {at: 1s, every: 3s}   # top-half can leave a peer without links if the first joins overlap
    # The timeout lets TCP repeat a lost segment several times. The first message waits until the peers have their links.
    params: {dialect: degrees, answer-within: 10s, gossip-after: 15s}

faults:
  - {at: 85s, crash: peer3}   # well after its last message, which could otherwise be lost with it

expect:
  - {always: no-duplicate-delivery}
  - {always: no-false-deaths}
  - {finally: everyone-heard}
  - {finally: no-unreported-deaths}

measure: [overlay.edges, gossip.coverage]
