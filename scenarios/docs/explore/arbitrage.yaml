stop: {at: 20s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..1s, to: 1.5s}
nodes: {feed: {run: pricefeed}, a: {run: arbitrage, count: 2, params: {feed: feed}}}
expect: [{always: loops-pay}, {finally: feed-heard}]
