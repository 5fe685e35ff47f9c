# With some seeds, no message is sent during the loss.
stop: {at: 10s}
nodes: {p: {run: bully, count: 3}}
chaos: {kinds: [loss], faults: 1..1}
expect: [{finally: leader-agreed}]
