scenario: bitcoin-tampered-block
format: 1
question: >
  Fifty full nodes have the chain up to height 169. A client submits versions of block 170 to one of them: first with a redirected
  output under the original header, then with a corrected merkle root, then the original block. How far does each version spread?
expected: >
  The first version contradicts the merkle root of its header, the second one lacks proof of work. The node disconnects each time and
  announces neither. The original block reaches all fifty nodes, each of which accepts it once: 49 times from another node.

seed: 50
stop: {at: 1min}

network:
  latency: 20ms..120ms

nodes:
  archive:
    run: bitcoin-peer
    params: {family: core, network: main, short-chain: 200}
  p:
    run: bitcoin-peer
    count: 50
    params: {family: core, network: main, short-chain: 169, links: 3}
  forger:
    run: bitcoin-client
    start: {at: 5s}
    params:
      peers: [archive]
      height: 170
      show: [header-untouched, merkle-fixed, original]
      show-to: p1

expect:
  - {always: tampered-refused}
  - {eventually: tips-agree, within: 30s}
  - {at: end, metric: best-blocks, min: 1, max: 1}
  - {at: end, metric: tampered.spread, max: 0}
  - {at: end, metric: blocks.relayed, min: 49, max: 49}

measure: [blocks.relayed, hops, tampered.spread]
