scenario: berkeley-stale-time
format: 1
question: >
  All clocks are right, and messages take 200 ms. One group is corrected as Gusella and Zatti published it, the other by a master that
  sends the average time of day, as the programs of a course do. Which clocks stay right?
expected: >
  Those of the first group: a master that knows the round trip sends corrections of 0. In the other group each time of day is 200 ms
  old when it arrives, both at the master and at the slaves. The slaves seem to be 400 ms behind, which pulls the average back by
  2 · 400 / 3 = 267 ms: the whole group loses that much every 5 s, more than 6 s in two minutes.

stop: {at: 2min}
network: {latency: 200ms}

nodes:
  published: {run: berkeley, count: 3}
  course-master: {run: berkeley-master}
  course-slave: {run: berkeley-slave, count: 2, params: {master: course-master}}

expect:
  - {always: within-bound}
  - {at: end, metric: clock.skew, min: 6s, max: 7s, as-written: true}

measure: [clock.offset, clock.skew]
