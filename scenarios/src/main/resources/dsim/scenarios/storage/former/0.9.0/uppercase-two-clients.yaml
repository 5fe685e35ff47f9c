scenario: uppercase-two-clients
format: 1
question: Two clients connect to a TCP server at the same time. It works for 1 s on each text. When does each have its answer?
expected: >
  The server handles one connection after the other: the first answer arrives after a little more than 1 s, the second after a
  little more than 2 s.

stop: {at: 10s}
network: {latency: 10ms}

nodes:
  server: {run: uppercase-server, params: {transport: tcp, service-time: 1s}}
  client: {run: uppercase-client, count: 2, params: {transport: tcp}}

expect:
  - {eventually: answered, within: 2100ms, after: start}
  - {at: end, metric: messages.delivered, min: 4, max: 4, as-written: true}
