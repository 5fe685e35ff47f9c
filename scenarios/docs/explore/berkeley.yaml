stop: {at: 60s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 20ms..2s, to: 2s}
nodes: {n: {run: berkeley, count: 3, clock: {offset: -5ms..5ms}}}
expect: [{always: within-bound}, {finally: one-master}]
