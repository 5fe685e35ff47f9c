stop: {at: 15s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..3s, to: 5s}
nodes: {p: {run: bully, count: 3}}
expect: [{always: lower-never-leads}, {finally: leader-agreed}]
