scenario: gcd-greetings
format: 1
question: A client of lab 1 greets five members. One answers late, one never, and one is dead. How long does it take?
expected: >
  The client greets all members at once. Two answer within 40 ms, the dead one refuses the connection as quickly, and the client
  stops waiting for the other two after 1.5 s. It finishes after 1.6 s, not after 3 s.

seed: 42
stop: {at: 10s}

network:
  latency: 5ms..20ms
  codec: always

nodes:
  m: {run: gcd-member, count: 2}
  late: {run: gcd-member, params: {answers-after: 1.6s}}
  silent: {run: gcd-member, params: {answers-after: never}}
  dead: {run: gcd-member}
  g: {run: gcd, params: {listed: [m, late, silent, dead], lab: "1"}}
  client: {run: gcd-client, params: {gcd: g}, start: {at: 1s}}

faults:
  - {at: 1ms, crash: dead}

expect:
  - {at: end, metric: messages.sent, min: 10, max: 10, as-written: true}
  - {at: end, metric: greetings.failed, min: 3, max: 3, as-written: true}
  - {at: end, metric: greetings.failed, min: 1}

measure: [messages.by-type]
