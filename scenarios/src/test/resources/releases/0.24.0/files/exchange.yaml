stop: {at: 60s}
network: {latency: 10ms, loss: 30%}
nodes:
  a: {python: exchange.py listen}
  b: {python: exchange.py call}
