stop: {done-between: 10s..1min}
nodes:
  p:
    python: "peer.py {n}"
    count: 3
    start: {every: 10ms}
    watch: [{line: '^add (.*)', link: $1}, {line: '^drop (.*)', unlink: $1}]
faults: [{at: 5s, crash: p3}]
expect: [{finally: dead-reported}, {finally: no-unreported-deaths}, {always: no-false-deaths}]
