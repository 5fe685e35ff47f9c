stop: {at: 10s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..2s, to: 2s}
nodes:
  m: {run: gcd-member}
  g: {run: gcd, params: {listed: [m], lab: "1"}}
  client: {run: gcd-client, params: {gcd: g}}
