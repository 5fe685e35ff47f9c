stop: {at: 4s}
nodes:
  p: {run: bully, count: 3, params: {answer-within: 400ms, coordinator-within: 800ms}}
faults: [{at: 1s, crash: leader}]
expect: [{eventually: leader-agreed}]
