scenario: cristian-lab
format: 1
question: A phone and a laptop ask a time server. How far off do they remain?
expected: >
  Each device asks eight times over TCP, and uses the answer with the shortest round trip (RTT). It sets its clock to the server's
  time T plus RTT/2, so its error is at most RTT/2.

stop: {done-between: 10s..10min}
network: {latency: 5ms..40ms}

# TCP repeats a lost request for a connection after 1, 3, 7 and 15 s, so the devices wait longer than that.
nodes:
  server: {run: time-server, params: {dialect: text}}
  phone: {run: cristian, clock: {offset: +2min}, params: {dialect: text, tries: 8, answer-within: 20s}}
  laptop: {run: cristian, clock: {offset: -45s}, params: {dialect: text, tries: 8, answer-within: 20s}}

expect:
  - {always: within-bound}
  - {always: clocks-within-bound}
  - {finally: clocks-agree}
