scenario: arbitrage-three-step-loops
format: 1
question: On an unreliable network, are all planted triangles found, and nothing else?
expected: >
  Every opportunity that arrives is found at once, because its three quotes are in one datagram. So recall is the share of
  datagrams that arrive, 95 %, and precision is 100 %. There is one limit: while an earlier cycle lasts, the detector
  ignores the quote that it blames for that cycle, and misses an opportunity that needs this quote.

seed: 7
stop: {at: 300s}

network: {latency: 5ms..400ms, loss: 5%, duplicate: 5%, order: any}

nodes:
  feed: {run: pricefeed, params: {cycle: 3, arbitrage: 40%}}
  d: {run: arbitrage, count: 3, params: {feed: feed}}

expect:
  - {always: loops-pay}
  - {eventually: feed-heard, within: 10s, as-written: true}
  - {at: end, metric: arbitrage.missed, max: 2, as-written: true}
  - {at: end, metric: arbitrage.precision, min: 100%, says: "Every reported cycle contains a planted quote."}
  - {at: end, metric: arbitrage.recall, min: 85%, as-written: true, says: "The detectors find {value} of the planted cycles."}
  - {at: end, metric: arbitrage.delay, max: 400ms, as-written: true}
  - {sometimes: opportunity-open}

measure: [arbitrage.recall, arbitrage.precision, arbitrage.quotes, arbitrage.opportunities]
