scenario: clocks-four-production-lines
format: 1
question: >
  With Cristian's algorithm, four production lines (KMC, MIT, TAPMI, SOLS) set their clocks by a master clock once a minute. How large
  is their greatest difference?
expected: >
  Messages take 1 ms to 5 ms, so after each synchronization a clock is off by at most half of the difference, ε = 2 ms. Until the
  next one it drifts by up to 50 ppm, ρτ = 3 ms in a minute. Two clocks are never more than 2ε + 2ρτ = 10 ms apart, once all four
  have been set. `dsim run berkeley-four-production-lines` uses Berkeley's algorithm instead.

stop: {at: 10min}
network: {latency: 1ms..5ms}

nodes:
  master: {run: time-server}
  kmc: {run: cristian, clock: {drift: -50ppm..50ppm}, params: {server: master, min-delay: 1ms, max-drift: 50, every: 1min}}
  mit: {run: cristian, clock: {drift: -50ppm..50ppm}, params: {server: master, min-delay: 1ms, max-drift: 50, every: 1min}}
  tapmi: {run: cristian, clock: {drift: -50ppm..50ppm}, params: {server: master, min-delay: 1ms, max-drift: 50, every: 1min}}
  sols: {run: cristian, clock: {drift: -50ppm..50ppm}, params: {server: master, min-delay: 1ms, max-drift: 50, every: 1min}}

expect:
  - {always: within-bound}
  - {always: clocks-within-bound}
  - {at: end, metric: clock.skew, max: 10010us, as-written: true}

measure: [clock.skew, clock.offset, clock.error]
