stop: {at: 3s}
network: {latency: 100ms}
nodes:
  server: {python: cristian.py server}
  c:
    python: cristian.py client
    start: {at: 1s}
    clock: {offset: 40s}
    watch: [{line: 'time is (.*)', clock: $1}]
expect: [{finally: clocks-within-bound}]
