scenario: berkeley-master-dies
format: 1
question: The master of seven clocks crashes. Who keeps them together?
expected: >
  The others miss two rounds of 10 s and the answers of a third. The first whose timer fires becomes a candidate, and the next
  master one second later: within 43 s all have one again. Two that become candidates at once refuse each other and try again.

stop: {at: 10min}
network: {latency: 1ms..5ms}

nodes:
  p: {run: berkeley, count: 7, clock: {offset: -1s..1s, drift: -50ppm..50ppm}, params: {max-drift: 50}}

faults:
  - {at: 1min, crash: master}
  - {at: 5min, restart: last-crashed}

expect:
  - {always: within-bound}
  - {eventually: one-master, within: 2min, after: crash}
  - {eventually: one-master, within: 30s, after: restart}
  - {at: end, metric: clock.skew, max: 10ms}

measure: [clock.skew, messages.by-type]
