scenario: gossip-loss-and-partition
format: 1
question: 200 peers on a network with 1 % loss are partitioned into halves for 20 s. Which messages are missed, and are live peers declared dead?
expected: >
  With three links per newcomer, messages reach all peers despite the loss. Messages of the partition reach half of the peers only,
  because they are not repeated. The partition covers at most two liveness requests, so a neighbour is declared dead only if a third
  one is lost just before or after it. Lost reports leave wrong degrees at the seeds.

seed: 3
stop: {at: 120s}

network: {latency: {dist: lognormal, median: 20ms, p99: 120ms}, loss: 1%, order: any}

nodes:
  seed: {run: gossip-seed, count: 5}
  peer:
    run: gossip-peer
    count: 200
    start: {at: 1s, every: 100ms}
    params: {seeds: seed, attach: uniform, links: 3, messages: 1, gossip-after: 40s}

faults:
  - {at: 50s, for: 20s, partition: {of: peer, into: 2}}

expect:
  - {always: no-duplicate-delivery}
  - {sometimes: everyone-heard}
  - {at: end, metric: gossip.coverage, min: 60%, max: 85%, as-written: true}
  - {at: end, metric: gossip.false-deaths, max: 50, as-written: true, says: "Live neighbours are declared dead {value} times."}
  - {at: end, metric: overlay.components, max: 1}

measure: [gossip.coverage, gossip.false-deaths, gossip.redundancy, gossip.latency, seeds.wrong-degrees]
