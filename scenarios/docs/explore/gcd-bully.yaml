# A known limit: a restarted Group Coordinator Daemon forgets its members.
# To avoid the faults that show this limit, explore with: --set chaos.nodes=p
stop: {at: 20s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..2s, to: 2s}
nodes: {g: {run: gcd}, p: {run: gcd-bully, count: 2, params: {gcd: g}}}
expect: [{always: lower-never-leads}, {finally: leader-agreed}]
