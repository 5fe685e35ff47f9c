# A known limit: a restarted seed node forgets its peers.
# To avoid the faults that show this limit, explore with: --set chaos.nodes=peer
stop: {at: 30s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..1s, to: 1s}
nodes:
  seed: {run: gossip-lab-seed}
  peer: {run: gossip-lab-peer, count: 2, params: {seeds: seed, messages: 1, gossip-after: 20s}}
expect: [{always: no-duplicate-delivery}, {always: no-false-deaths}, {finally: everyone-heard}]
