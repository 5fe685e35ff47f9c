scenario: gossip-ten-thousand
format: 1
question: 10,000 peers have three random links each. Does a message reach all of them, over how many links, and at what cost?
expected: >
  It reaches all peers over at most a dozen links. The overlay has 3N − 6 = 29,994 links, and a message costs 2E − (N − 1) =
  49,989 copies, four of five being redundant. Degrees are distributed exponentially: each is 3/4 as frequent as the one
  below.

seed: 5
stop: {at: 1100s}

network: {latency: 5ms..20ms, order: any}

nodes:
  seed: {run: gossip-seed, count: 3, params: {list-limit: 50}}     # complete lists would have N²/2 entries in total
  peer:
    run: gossip-peer
    count: 10000
    start: {at: 1s, every: 100ms}
    params: {seeds: seed, attach: uniform, links: 3, messages: 0, liveness-every: never}

workload:
  - {at: 1010s, do: say, node: peer1}
  - {at: 1020s, do: say, node: peer5000, else: peer2}
  - {at: 1030s, do: say, node: peer10000, else: peer3}

expect:
  - {always: no-duplicate-delivery, says: "No peer accepts a message twice."}
  - {at: end, metric: overlay.edges, min: 29994, max: 29994, as-written: true}
  - {at: end, metric: overlay.components, max: 1}
  - {at: end, metric: gossip.coverage, min: 100%}
  - {at: end, metric: seeds.wrong-degrees, max: 0}

measure: [gossip.coverage, gossip.hops, gossip.redundancy, overlay.degrees]
