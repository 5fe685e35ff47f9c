stop: {done-between: 1s..10min, recheck: true}
nodes:
  p:
    run: bully
    count: 3
    identity: {days: 1..365, p1: {days: 40, su-id: 1234567}}
faults: [{at: 500ms, crash: p2}]
expect: [{finally: leader-agreed}, {finally: has-leader, within: 4s}]
