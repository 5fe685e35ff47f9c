stop: {at: 30s}
nodes:
  n: {run: bully, count: 3}
faults:
  - {at: 5s, crash: trigger}
  - {when: leader-agreed, crash: triger}
  - {when: leader-agred, crash: trigger}
  - {when: {prints: voted}, crash: trigger}
  - {when: leader-agreed}
