scenario: bitcoin-tampered-block
format: 1
question: >
  Fifty full nodes have a regtest chain up to height 150. A client submits versions of block 151 to one of them: first with a
  redirected output under the original header, then with a corrected merkle root, then with a corrected witness commitment too, and
  at last the original block. How far does each version spread?
expected: >
  The first version contradicts the merkle root of its header, the second one the witness commitment, and the third one the payer's
  signature. The node disconnects each time and announces none of them. The original block reaches all fifty nodes, each of which
  accepts it once: 49 times from another node.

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
  - {at: end, metric: blocks.relayed, min: 49, max: 49, as-written: true, says: "Nodes accept a block from another node {value} times."}
  - {finally: tips-agree}

measure: [tampered.spread, blocks.relayed, hops]
