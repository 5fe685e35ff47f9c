# A known limit: a client asks only once.
# To avoid the faults that show this limit, explore with: --faults late,pause,crash --set chaos.nodes=client
stop: {at: 30s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..1s, to: 1s}
nodes: {server: {run: uppercase-server}, client: {run: uppercase-client, count: 2}}
expect: [{finally: answered}]
