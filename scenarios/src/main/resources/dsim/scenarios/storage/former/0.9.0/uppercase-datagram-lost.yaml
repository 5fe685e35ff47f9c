scenario: uppercase-datagram-lost
format: 1
question: A client sends its text by UDP and the datagram is lost. What does the client see?
expected: >
  Nothing: UDP neither repeats the datagram nor reports the loss. The client waits for 5 s and gives up. A second client, which
  asks when the network is well again, has its answer after one round trip.

stop: {at: 10s}
network: {latency: 10ms}

nodes:
  server: {run: uppercase-server}
  unlucky: {run: uppercase-client, params: {text: first}, start: {at: 500ms}}
  lucky: {run: uppercase-client, params: {text: second}, start: {at: 2s}}

faults:
  - {at: 0s, for: 1s, loss: {between: [unlucky, server], p: 100%}}

expect:
  - {at: end, metric: messages.dropped, min: 1, max: 1, as-written: true}
  - {at: end, metric: messages.delivered, min: 2, max: 2, as-written: true}
  - {at: end, metric: messages.delivered, min: 2}
