scenario: gossip-lab-dialects
format: 1
question: >
  Programs of three families join through the same seeds: the handout's texts, texts with degrees, and JSON. Do messages cross over, and
  who reports a dead peer?
expected: >
  Seeds and peers answer each program in its dialect. Each message reaches all peers, and the neighbours of the dead peer report it 28 s
  to 41 s after its crash.

seed: 11
stop: {at: 130s}

network: {latency: 5ms..50ms}

nodes:
  seed: {run: gossip-lab-seed, count: 3}
  handout: {run: gossip-lab-peer, count: 3, start: {at: 1s, every: 1s}, params: {seeds: seed, gossip-after: 10s}}
  degrees:
    run: gossip-lab-peer
    count: 2
    start: {at: 4s, every: 1s}
    params: {seeds: seed, dialect: degrees, gossip-after: 10s}
  json:
    run: gossip-lab-peer
    count: 2
    start: {at: 6s, every: 1s}
    params: {seeds: seed, dialect: framed-json, gossip-after: 10s}

faults:
  - {at: 75s, crash: degrees1}

expect:
  - {always: no-duplicate-delivery}
  - {always: no-false-deaths}
  - {eventually: everyone-heard}
  - {eventually: dead-reported, within: 41.1s, after: crash}
  - {at: end, metric: gossip.coverage, min: 100%}
  - {at: end, metric: gossip.detection, min: 28s, max: 41.1s, as-written: true}
