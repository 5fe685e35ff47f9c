scenario: arbitrage-stale-quotes
format: 1
question: One publication of three has timestamps ten seconds old, and for 20 s the network is slower by two seconds. Are old quotes used?
expected: >
  No. A quote with an old timestamp is older than the last one of its pair or exceeds the maximum age of 1.5 s, and is
  dropped. While the network is slow all quotes expire on the way, and nothing is found.

seed: 5
stop: {at: 120s}

network: {latency: 20ms..60ms}

nodes:
  feed: {run: pricefeed, params: {out-of-order: 33%, arbitrage: 60%}}
  d: {run: arbitrage, params: {feed: feed}}

faults:
  - {at: 50s, for: 20s, slow: {between: [feed, d], factor: 100}}

expect:
  - {always: loops-pay}
  - {sometimes: opportunity-open}
  - {at: end, metric: arbitrage.precision, min: 100%}

measure: [arbitrage.precision, arbitrage.quotes, arbitrage.opportunities, arbitrage.recall]
