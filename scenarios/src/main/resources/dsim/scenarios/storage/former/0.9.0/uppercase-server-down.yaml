scenario: uppercase-server-down
format: 1
question: The server is down. How does a client notice over UDP, and how over TCP?
expected: >
  Over TCP the connection is refused after one round trip of 20 ms. Over UDP nothing comes back, and the client gives up
  after 5 s.

stop: {at: 10s}
network: {latency: 10ms}

nodes:
  server: {run: uppercase-server, params: {transport: tcp}}
  tcp: {run: uppercase-client, params: {transport: tcp}, start: {at: 1s}}
  udp: {run: uppercase-client, params: {transport: udp}, start: {at: 1s}}

faults:
  - {at: 500ms, crash: server}

expect:
  - {at: end, metric: messages.delivered, max: 0}
  - {at: end, metric: requests.refused, min: 1, max: 1, as-written: true}
  - {at: end, metric: requests.unanswered, min: 1, max: 1, as-written: true}
  - {at: end, metric: requests.refused, min: 1}
  - {at: end, metric: requests.unanswered, min: 1}
