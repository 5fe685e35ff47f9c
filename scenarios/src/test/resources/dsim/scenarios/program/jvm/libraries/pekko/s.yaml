stop: {at: 11s}
nodes:
  p: {java: "-cp lib/* Member.java {name}", count: 2, host: "{name}", start: {at: 0s, every: 500ms}}
faults: [{at: 3s, crash: p2}]
expect: [{finally: {prints: members 2, node: p1}}, {eventually: {prints: members 1, node: p1}, after: crash}]
