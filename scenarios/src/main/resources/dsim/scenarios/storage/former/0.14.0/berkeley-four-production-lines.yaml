scenario: berkeley-four-production-lines
format: 1
question: >
  With Berkeley's algorithm, a master synchronizes the clocks of four production lines (KMC, MIT, TAPMI, SOLS). On which time do they
  agree?
expected: >
  The clocks are 25 s ahead, 40 s behind, 60 s ahead and 5 s ahead, and the master's clock is right. All five move to their average,
  which is 10 s ahead of the true time.

stop: {done-between: 20s..10min}
network: {latency: 10ms}

nodes:
  main: {run: berkeley, params: {gamma: 24h}}   # the first node is the master; with this gamma, it leaves out no clock
  kmc: {run: berkeley, clock: {offset: +25s}, params: {gamma: 24h}}
  mit: {run: berkeley, clock: {offset: -40s}, params: {gamma: 24h}}
  tapmi: {run: berkeley, clock: {offset: +1min}, params: {gamma: 24h}}
  sols: {run: berkeley, clock: {offset: +5s}, params: {gamma: 24h}}

expect:
  - {always: within-bound}
  - {finally: one-master}
  - {at: end, metric: clock.skew, max: 1ms, as-written: true}
  - {at: end, metric: clock.offset, min: 9999ms, max: 10001ms, as-written: true}
  - {finally: clocks-agree}
