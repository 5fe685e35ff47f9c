stop: {at: 3s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 20ms..500ms, to: 500ms}
nodes:
  server: {run: time-server}
  c: {run: cristian, count: 2, clock: {offset: -1s..1s}, params: {server: server, answer-within: 100ms, tries: 3, every: 1s}}
expect: [{always: within-bound}, {always: clocks-within-bound}]
