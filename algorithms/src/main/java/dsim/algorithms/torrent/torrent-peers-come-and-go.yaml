scenario: torrent-peers-come-and-go
format: 1
question: Peers join at random times, and stay for a minute after their download. How long does a download take?
expected: >
  In the fluid model of Qiu and Srikant 1/μ − 1/γ = 134 s − 60 s = 74 s, since those who stay carry a part of the load; 6 peers
  download and 5 stay. The model lets every byte be passed on at once. With whole pieces and few peers, a download takes some 20 % longer.

stop: {at: 1600s}

network: {latency: 20ms}

nodes:
  tracker: {run: torrent-tracker}
  seed: {run: torrent-peer, up: {rate: 1Mbit/s, queue: 1h, fair: true}, params: {seed: true, upload-limit: 1Mbit/s}}
  peer:
    run: torrent-peer
    count: 100
    up: {rate: 1Mbit/s, queue: 1h, fair: true}
    down: {rate: 20Mbit/s, queue: 1h, fair: true}
    params: {block: 64KiB, pipeline: 4, upload-limit: 1Mbit/s, join-within: 1200s, stay: 1min}

expect:
  - {always: no-piece-lost}
  - {eventually: peers-complete, within: 1600s}
  - {at: end, metric: download.time, min: 60s, max: 150s, as-written: true}
  # The model is about a swarm. A peer that is alone with the seed needs 138 s, and would meet the bound above too.
  - {at: end, metric: swarm.downloading, min: 1, as-written: true}
