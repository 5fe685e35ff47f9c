scenario: bitcoin-tampered-unvalidated
format: 1
question: How far does a tampered block spread among fifty nodes that do not validate it?
expected: >
  The tampered block under the original header has the hash of the original block, so every node accepts it as block 151. The original
  is then ignored as already known. Validation stops tampered blocks, not the network.

use: bitcoin-tampered-block.yaml

nodes:
  p:
    run: bitcoin-peer
    params: {validates: false}

expect:
  - {sometimes: tampered-taken}
  - {eventually: tips-agree, within: 30s}
  - {at: end, metric: best-blocks, min: 1, max: 1}
  - {at: end, metric: tampered.spread, min: 50, max: 50, as-written: true}
