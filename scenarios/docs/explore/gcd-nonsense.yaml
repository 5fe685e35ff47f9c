# A known limit: a restarted Group Coordinator Daemon forgets its members.
# To avoid the faults that show this limit, explore with: --set chaos.nodes=p
stop: {at: 12s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..500ms, to: 500ms}
nodes:
  g: {run: gcd}
  x: {run: gcd-nonsense, identity: [{days: 365, su-id: 9999999}], params: {gcd: g}}
  p: {run: gcd-bully, count: 2, params: {gcd: g}}
expect: [{finally: leader-agreed}]
