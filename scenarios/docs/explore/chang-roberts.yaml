# A known limit: the algorithm tolerates no crash and no loss.
# To avoid the faults that show this limit, explore with: --faults late,pause
stop: {at: 5s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..1s, to: 2s}
nodes: {p: {run: chang-roberts, count: 3}}
expect: [{always: lower-never-leads}, {finally: leader-agreed}]
