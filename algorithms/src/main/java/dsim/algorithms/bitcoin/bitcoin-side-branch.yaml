scenario: bitcoin-side-branch
format: 1
question: A client redirects the reward of a block and mines it again. Do nodes keep it?
expected: >
  A coinbase output is not protected by a signature, and the proof of work is valid, so all eight nodes accept the block. The new node
  has the original block 151 and more blocks on top of it, hence more work: all eight nodes switch to that chain within seconds.

seed: 151
stop: {at: 1min}

network:
  latency: 10ms..50ms

nodes:
  archive:
    run: bitcoin-peer
    params: {family: core, network: regtest, short-chain: 151}
  p:
    run: bitcoin-peer
    count: 8
    params: {family: core, network: regtest, short-chain: 150, links: 2}
  forger:
    run: bitcoin-client
    start: {at: 2s}
    params:
      network: regtest
      peers: [archive]
      height: 151
      show: [mined]
      show-to: p1
      tx: 0
  newcomer:
    run: bitcoin-peer
    start: {at: 20s}
    params: {family: core, network: regtest, short-chain: 160, calls: [p1]}

expect:
  - {sometimes: tampered-taken}
  - {at: end, metric: tampered.spread, min: 8, max: 8, as-written: true}
  - {at: end, metric: tampered.left, max: 0, says: "No node keeps a tampered block in its best chain."}
  - {at: end, metric: best-blocks, min: 1, max: 1}

measure: [tampered.spread, tampered.left, blocks.relayed, hops]
