scenario: clocks-asymmetric-link
format: 1
question: A request takes 10 ms to the server, the answer 90 ms. Does the client notice?
expected: >
  No. It sees a round trip of 100 ms and takes half of it for the way back: its clock is wrong by 40 ms, however often it tries. The
  error stays within the bound of 50 ms, which is all that can be known without a second source.

stop: {at: 5s}
network:
  latency: 10ms
  links:
    - {from: server, to: client, latency: 90ms}

nodes:
  server: {run: time-server}
  client: {run: cristian, params: {tries: 16}}

expect:
  - {always: within-bound, says: "The error of each estimate is within the bound that the client computes."}
  - {at: end, metric: clock.skew, min: 39999us, max: 40001us, as-written: true}

measure: [clock.error]
