scenario: torrent-server-against-peers
format: 1
question: A server sends a file to 20 clients. How much faster do 20 peers get it that also send to each other?
expected: >
  The server has to send 20 copies: 20 F/u_s = 268 s. Peers add their own uplinks: at least 20 F/(u_s + 20 u) = 89 s. They need up to
  40 % more than that, since at first they have little to exchange.

stop: {done-between: 300s..2h}

network: {latency: 20ms, tcp: simple}   # like the formulas, without the headers and windows of TCP

nodes:
  server: {run: file-transfer, up: {rate: 10Mbit/s, queue: 1h, fair: true}}
  client: {run: file-transfer, count: 20, up: 1Mbit/s, down: 20Mbit/s}
  tracker: {run: torrent-tracker}
  seed: {run: torrent-peer, up: {rate: 10Mbit/s, queue: 1h, fair: true}, params: {seed: true, upload-limit: 10Mbit/s}}
  peer:
    run: torrent-peer
    count: 20
    up: {rate: 1Mbit/s, queue: 1h, fair: true}
    down: {rate: 20Mbit/s, queue: 1h, fair: true}
    params: {block: 64KiB, pipeline: 4, upload-limit: 1Mbit/s}

expect:
  - {always: clients-within-bandwidth}
  - {always: peers-within-bandwidth}
  - {eventually: peers-complete, within: 125s, as-written: true}
  - {eventually: clients-complete, within: 275s, as-written: true}
  - {eventually: peers-complete, says: "All peers have the file after {value}."}
  - {eventually: clients-complete, says: "All clients of the server have the file after {value}."}
