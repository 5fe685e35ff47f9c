scenario: berkeley-lab
format: 1
question: A master synchronizes four production lines. On which time do they agree?
expected: >
  The clocks of KMC, MIT, TAPMI and SOLS are 25 s ahead, 40 s behind, 60 s ahead and 5 s ahead, and the master's clock is right. All five
  move to their average, which is 10 s ahead of the true time. The lab's protocol does not allow for the delay of a message, so each slave
  stays behind the master by that delay.

stop: {done-between: 20s..10min}
network: {latency: 10ms}

nodes:
  master: {run: berkeley-master}
  kmc: {run: berkeley-slave, clock: {offset: +25s}}
  mit: {run: berkeley-slave, clock: {offset: -40s}}
  tapmi: {run: berkeley-slave, clock: {offset: +1min}}
  sols: {run: berkeley-slave, clock: {offset: +5s}}

expect:
  - {finally: clocks-agree}
  - {at: end, metric: clock.offset, min: 9900ms, max: 10s, as-written: true}
