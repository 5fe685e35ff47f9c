scenario: berkeley-course-mistakes
format: 1
question: The programs of a course compute the average in ways of their own. What becomes of three clocks that are seconds apart?
expected: >
  With the correct average all three agree, but for the delay: the average is sent as a time of day, which is old when it arrives.
  Published programs leave the master's clock out, so the slaves agree, but not with the master. The most common one also subtracts
  where it should add: the slaves swing from side to side for ever. In most of them the slaves print the time and do not set their
  clocks: the offsets stay as they were. `dsim sweep berkeley-course-mistakes` shows them side by side, and
  `dsim run berkeley-three-clocks` the algorithm as published.

stop: {at: 2min}
network: {latency: 10ms}

nodes:
  master: {run: berkeley-master, params: {average: correct}}
  slave: {run: berkeley-slave, count: 2, clock: {offset: 5s..10s}, params: {adjust: step}}

expect:
  - {at: end, metric: clock.skew, min: 10ms, max: 50ms}

measure: [clock.skew, clock.offset]

sweep:
  seeds: 1..1
  vary:
    nodes.master.params.average: [correct, master-left-out, sign-reversed]
    nodes.slave.params.adjust: [step, none]
