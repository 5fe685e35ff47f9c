scenario: bitcoin-peers-fail
format: 1
question: >
  Three of four peers fail: one requires encryption, one has a chain that is too short, and one crashes during the transfer. Does the
  client find the fourth one, and does it report why the others failed?
expected: >
  The client recognises the encrypted handshake at once. The second peer states its height in its version message. The third
  connection is reset by the crash. The fourth peer never answers getheaders, so the client falls back to getblocks after 3 s and gets
  the block.

seed: 7
stop: {at: 1min}

network:
  latency: 50ms

nodes:
  encrypted:
    run: bitcoin-peer
    params: {family: core, network: regtest, short-chain: 300, random-bytes: true}
  short:
    run: bitcoin-peer
    params: {family: knots, network: regtest, short-chain: 100}
  dying:
    run: bitcoin-peer
    params: {family: bcoin, network: regtest, short-chain: 300}
  silent:
    run: bitcoin-peer
    params: {family: core, network: regtest, short-chain: 300, silent-headers: true}
  client:
    run: bitcoin-client
    start: {at: 1s}
    params: {network: regtest, peers: [encrypted, short, dying, silent], height: 151}

faults:
  - {at: 1.62s, crash: dying}

expect:
  - {eventually: block-fetched, within: 30s}
  - {at: end, metric: peers.failed, min: 3, max: 3, as-written: true}

measure: [fetch.duration, peers.failed]
