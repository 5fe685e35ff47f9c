scenario: gossip-churn
format: 1
question: Peers crash and restart. Do the seeds' lists and the overlay stay intact?
expected: >
  Neighbours detect a crash within 41 s, report it, and look for new neighbours. So the overlay is connected at the end, and the
  seeds list correct degrees at most 75 s after a crash. A peer misses messages only while dead neighbours isolate it: for any
  seed at least 97 % of all deliveries succeed (the least of 600 seeds was 98.8 %).

seed: 17
stop: {at: 330s}

network: {latency: 5ms..50ms}

nodes:
  seed: {run: gossip-seed, count: 3}
  peer:
    run: gossip-peer
    count: 40
    start: {at: 1s, every: 300ms}
    params: {seeds: seed, attach: preferential, links: 3, messages: 6, gossip-every: 40s}

# Some of these nodes may be down already.
faults:
  - {at: 40s, crash: {pick: 6, of: peer}}
  - {at: 43s, restart: last-crashed}
  - {at: 80s, crash: {share: 10%, of: peer}}
  - {at: 110s, crash: {pick: 4, of: peer}}
  - {at: 112s, restart: last-crashed, state: lost}
  - {at: 150s, crash: peer1, may-be-idle: true}
  - {at: 200s, restart: peer1, may-be-idle: true}
  - {at: 230s, crash: {pick: 3, of: peer}, may-be-idle: true}

expect:
  - {always: no-duplicate-delivery}
  - {always: no-false-deaths}
  - {eventually: dead-reported, within: 41.1s, after: crash}
  - {eventually: seeds-know, within: 75s, after: crash}
  - {at: end, metric: seeds.wrong-degrees, max: 0, says: "At the end, the seeds list the correct degree of every live peer."}
  - {at: end, metric: overlay.components, max: 1, says: "The peers that have joined are connected at the end."}
  - {at: end, metric: gossip.coverage, min: 97%}

measure: [seeds.wrong-degrees, overlay.components, gossip.detection, gossip.false-deaths]
