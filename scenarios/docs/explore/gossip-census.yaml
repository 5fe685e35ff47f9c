stop: {at: 5s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..1s, to: 1s}
nodes:
  seed: {run: gossip-lab-seed}
  peer: {run: gossip-lab-peer, params: {seeds: seed}}
  census: {run: gossip-lab-census, start: {at: 200ms}}
