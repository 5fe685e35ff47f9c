# A known limit: the client tries each peer only once.
# To avoid the faults that show this limit, explore with: --faults late,loss,pause
stop: {at: 60s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..1s, to: 1s}
nodes:
  peer: {run: bitcoin-peer, count: 2, params: {network: regtest, short-chain: 3}}
  client: {run: bitcoin-client, params: {network: regtest, peers: [peer1, peer2], height: 2}}
expect: [{finally: block-fetched}]
