scenario: torrent-free-riders
format: 1
question: Five of 25 peers upload nothing. Do they get the file as fast as the others?
expected: >
  No. The regular slots belong to those who upload, so a free rider lives on the seed and on optimistic unchokes. The others leave
  with the file first; then the free riders have the seed for themselves.

stop: {at: 1200s}

network: {latency: 20ms}

nodes:
  tracker: {run: torrent-tracker}
  seed:
    run: torrent-peer
    up: {rate: 4Mbit/s, queue: 1h, fair: true}
    params: {size: 32MiB, block: 64KiB, pipeline: 4, upload-limit: 4Mbit/s, seed: true}
  peer:
    run: torrent-peer
    count: 20
    up: {rate: 1Mbit/s, queue: 1h, fair: true}
    down: {rate: 20Mbit/s, queue: 1h, fair: true}
    params: {size: 32MiB, block: 64KiB, pipeline: 4, upload-limit: 1Mbit/s, stay: 0s}
  free:
    run: torrent-peer
    count: 5
    up: {rate: 1Mbit/s, queue: 1h, fair: true}
    down: {rate: 20Mbit/s, queue: 1h, fair: true}
    params: {size: 32MiB, block: 64KiB, pipeline: 4, free-rider: true}

expect:
  - {always: peers-within-bandwidth}
  - {eventually: peers-complete, within: 1000s}
  - {at: end, metric: download.slowdown, min: 1.1, as-written: true, says: "Peers that upload nothing need {value} times as long as the others."}
