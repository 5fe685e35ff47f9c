scenario: gossip-classroom
format: 1
question: Ten peers join by "connect to the top n/2", and one crashes. Does every message reach all peers, and who detects the crash?
expected: >
  The overlay is the half graph: 25 links, degrees 1 to 9. Each of the 100 messages reaches all peers. Each neighbour detects the
  crash after 28 s to 41 s. A seed that lists the peer removes it at the first report, and its degrees are then correct again.

seed: 7
stop: {done-between: 120s..30min}

network: {latency: 5ms..50ms}

nodes:
  seed: {run: gossip-seed, count: 3}
  peer: {run: gossip-peer, count: 10, start: {at: 1s, every: 1s}, params: {seeds: seed, attach: top-half}}

faults:
  - {at: 70s, crash: peer4}  # fewer peers: --set faults[0].crash=peer2

expect:
  - {always: no-duplicate-delivery}
  - {always: no-false-deaths}
  - {eventually: everyone-heard}
  - {eventually: dead-reported, within: 41.1s, after: crash, as-written: true}
  - {eventually: seeds-know, within: 46.2s, after: crash, as-written: true}
  - {at: end, metric: gossip.coverage, min: 100%}
  - {at: end, metric: gossip.detection, min: 28s, max: 41.1s, as-written: true}
  - {at: end, metric: seeds.wrong-degrees, max: 0}
  - {finally: dead-reported}
  - {finally: seeds-know}
