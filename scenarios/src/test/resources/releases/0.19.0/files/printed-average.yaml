stop: {at: 3s}
network: {latency: 1ms}
nodes:
  master:
    python: berkeley.py master
    watch: [{line: 'time is (.*)', clock: $1}]
  fast:
    python: berkeley.py slave
    start: {at: 1s}
    clock: {offset: 40s}
    watch: [{line: 'time is (.*)', clock: $1}]
  slow:
    python: berkeley.py slave
    start: {at: 1s}
    clock: {offset: -10s}
    watch: [{line: 'time is (.*)', clock: $1}]
expect: [{finally: clocks-agree}]
