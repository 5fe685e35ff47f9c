scenario: clocks-exam-and-course
format: 1
question: >
  A student registers for an exam by phone and for a course by laptop at the same moment. Both devices took the time from a
  server before. When is the order of the two time stamps certain?
expected: >
  A device only knows its round trip and the least delay: 30 ms for the phone, 2 ms for the laptop. So the phone claims an error of
  at most 70 ms and the laptop of at most 8 ms. Time stamps that are further apart than both claims together, 78 ms at worst, are
  in their true order. If they are closer, the order is uncertain. An observer who knows that messages take at most 100 ms and
  10 ms sees that the clocks are never more than 35 + 4 = 39 ms apart.

stop: {at: 5s}
network:
  latency: 2ms..10ms
  links:
    - {between: [phone, server], latency: 30ms..100ms}

nodes:
  server: {run: time-server}
  phone: {run: cristian, clock: {offset: -2min..2min}, params: {min-delay: 30ms}}
  laptop: {run: cristian, clock: {offset: -2min..2min}, params: {min-delay: 2ms}}

expect:
  - {always: within-bound}
  - {always: clocks-within-bound,
     says: "Each clock is within its claimed bound, so the order is certain if the time stamps differ by more than both bounds together."}
  - {at: end, metric: clock.bound, max: 70ms, as-written: true}
  - {at: end, metric: clock.skew, max: 39ms, as-written: true}

measure: [clock.error, clock.offset]
