scenario: bitcoin-fetch-lossy
format: 1
question: >
  A client fetches block 151 of a regtest chain, which contains five payments. The link has 256 kbit/s and loses 10 % of all packets.
  Does the client get the block, and how long does it take?
expected: >
  TCP retransmits lost segments, so loss becomes delay. The client needs a handshake, one message with 250 headers
  (20 kB), the block, and the earlier blocks that contain the spent outputs: a few seconds in total.

seed: 170
stop: {at: 2min}

network:
  latency: {dist: lognormal, median: 80ms, p99: 400ms}
  loss: 10%
  bandwidth: 256kbit/s

nodes:
  peer:
    run: bitcoin-peer
    params: {family: core, network: regtest, short-chain: 250}
  client:
    run: bitcoin-client
    start: {at: 1s}
    params: {network: regtest, peers: [peer], height: 151, answer-within: 30s}

expect:
  - {eventually: block-fetched, within: 60s}
  - {at: end, metric: fetch.duration, min: 1s, max: 60s, as-written: true}
  - {at: end, metric: peers.failed, max: 0, as-written: true}

measure: [fetch.duration, peers.failed, messages.bytes, messages.by-type]
