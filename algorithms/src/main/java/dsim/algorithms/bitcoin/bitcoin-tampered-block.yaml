scenario: bitcoin-tampered-block
format: 1
question: How far do tampered versions of a block spread among fifty full nodes?
expected: >
  The nodes have a regtest chain up to height 150, and a client submits versions of block 151 to one of them. With a redirected output
  under the original header, the block contradicts its merkle root. With a corrected root, it contradicts the witness commitment, and
  with a corrected commitment, the payer's signature. The node disconnects each time and announces none of them. The original block
  reaches all fifty nodes, each of which accepts it once: 49 times from another node.

seed: 50
stop: {done-between: 1min..30min}

network:
  latency: 20ms..120ms

nodes:
  archive:
    run: bitcoin-peer
    params: {family: core, network: regtest, short-chain: 200}
  p:
    run: bitcoin-peer
    count: 50
    params: {family: core, network: regtest, short-chain: 150, links: 3}
  forger:
    run: bitcoin-client
    start: {at: 5s}
    params:
      network: regtest
      peers: [archive]
      height: 151
      show: [header-untouched, merkle-fixed, witness-fixed, original]
      show-to: p1

expect:
  - {always: tampered-refused}
  - {eventually: tips-agree, within: 30s, as-written: true}
  - {at: end, metric: best-blocks, min: 1, max: 1}
  - {at: end, metric: tampered.spread, max: 0}
  - {at: end, metric: blocks.relayed, min: 49, max: 49, as-written: true}
  - {finally: tips-agree}

measure: [tampered.spread, blocks.relayed, hops]
