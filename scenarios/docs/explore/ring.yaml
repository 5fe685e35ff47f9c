# A known limit: if an election skips the old leader, the old leader still thinks that it leads.
# To avoid the faults that show this limit, explore with: --set nodes.p.params.probe-every=1s
stop: {at: 20s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..2s, to: 2s}
nodes: {p: {run: ring, count: 3}}
expect: [{always: lower-never-leads}, {finally: leader-agreed}]
