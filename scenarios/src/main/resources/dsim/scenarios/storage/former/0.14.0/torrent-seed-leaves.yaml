scenario: torrent-seed-leaves
format: 1
question: The only seed leaves when it has sent one and a half copies of the file. Is a piece lost?
expected: >
  No, except in about 2 of 100 runs.
  With rarest first, peers ask the seed for pieces that no other peer has, so after 1.5 copies they have every piece between
  them. With `selection: random`, more than 20 of the 64 pieces leave with the seed, and with `in-order` more than 40.

stop: {at: 400s}

network: {latency: 20ms}

nodes:
  tracker: {run: torrent-tracker}
  seed:
    run: torrent-peer
    up: {rate: 4Mbit/s, queue: 1h, fair: true}
    params: {seed: true, upload-limit: 4Mbit/s, stay: 50s}
  peer:
    run: torrent-peer
    count: 10
    up: {rate: 1Mbit/s, queue: 1h, fair: true}
    down: {rate: 20Mbit/s, queue: 1h, fair: true}
    params: {selection: rarest, block: 64KiB, pipeline: 4, upload-limit: 1Mbit/s}

expect:
  - {always: peers-within-bandwidth}
  - {always: no-piece-lost, says: "No piece is lost."}
  - {eventually: peers-complete, within: 300s, as-written: true}
