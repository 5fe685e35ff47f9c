scenario: arbitrage-skewed-clocks
format: 1
question: Three detectors receive the same quotes. The clocks of two are two seconds fast. What do these find?
expected: >
  One finds nothing: every quote seems 2 s old, and the maximum age is 1.5 s. The other one determines ages by the newest
  timestamp of the feed (clock: feed) and finds nearly as much as the detector with the correct clock. So recall is slightly
  below two thirds.

seed: 3
stop: {at: 120500ms}     # the last publication has arrived

network: {latency: 20ms..60ms}

nodes:
  feed: {run: pricefeed, params: {arbitrage: 50%, cycle: 3}}
  correct: {run: arbitrage, params: {feed: feed}}
  fast: {run: arbitrage, clock: {offset: 2s}, params: {feed: feed}}
  by-feed: {run: arbitrage, clock: {offset: 2s}, params: {feed: feed, clock: feed}}

expect:
  - {always: loops-pay}
  - {at: end, metric: arbitrage.recall, min: 60%, max: 66.7%, as-written: true}
  - {eventually: opportunity-open, within: 24s}

measure: [arbitrage.recall, arbitrage.quotes, arbitrage.opportunities, arbitrage.precision]
