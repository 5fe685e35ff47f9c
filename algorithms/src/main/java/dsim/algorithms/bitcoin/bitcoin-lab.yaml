scenario: bitcoin-lab
format: 1
question: A client changes an output of a block. Why does a full node reject the block?
expected: >
  The new payee changes the hash of the transaction, so the merkle root in the header no longer matches. Correcting the root changes
  the hash of the block, which then misses the target of the proof of work.

stop: {when: quiescent}
network: {latency: 5ms..20ms}
nodes:
  peer: {run: bitcoin-peer, params: {network: regtest-extended}}
  client:
    run: bitcoin-client
    params:
      network: regtest
      height: 4567  # up to 10000, or --set nodes.client.params.su-id=1234567
      show: [header-untouched, merkle-fixed, witness-fixed]

expect:
  - {finally: block-fetched}
  - {always: tampered-refused}
