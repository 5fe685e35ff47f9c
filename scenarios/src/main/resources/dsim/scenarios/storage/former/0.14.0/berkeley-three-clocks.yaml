scenario: berkeley-three-clocks
format: 1
question: Three clocks show 3:00, 3:25 and 2:50. The first is the master's. What does Berkeley's algorithm do?
expected: >
  All are within 35 minutes of each other, so the average counts all three: 3:05. The master corrects itself by +5 minutes and sends
  −20 and +15 minutes. After one round all show the same time.

stop: {at: 5s}
network: {latency: 10ms}

nodes:
  first: {run: berkeley, clock: {offset: 0s}, params: {gamma: 35min}}
  second: {run: berkeley, clock: {offset: 25min}, params: {gamma: 35min}}
  third: {run: berkeley, clock: {offset: -10min}, params: {gamma: 35min}}

expect:
  - {at: end, metric: clock.skew, max: 1ms}
  - {at: end, metric: clock.offset, min: 299999ms, max: 300001ms, as-written: true}

measure: [clock.offset, messages.by-type]
