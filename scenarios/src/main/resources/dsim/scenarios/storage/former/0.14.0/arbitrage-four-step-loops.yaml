scenario: arbitrage-four-step-loops
format: 1
question: The feed quotes a sixth currency against two others only. Does a detector find the cycles of four steps through it?
expected: >
  Yes: the search starts from the quotes that changed, not from the dollar, and has no limit of steps. Quotes of several
  publications are in effect together, so there are more profitable cycles than planted ones; each contains a planted quote.
  An opportunity is missed if one of its quotes is excluded because of an earlier cycle, which is rare.

seed: 9
stop: {at: 300s}

network: {latency: 5ms..400ms, loss: 5%, duplicate: 5%, order: any}

nodes:
  feed: {run: pricefeed, params: {cycle: 4, arbitrage: 40%, layout: old}}
  d: {run: arbitrage, count: 3, params: {feed: feed}}

expect:
  - {always: loops-pay}
  - {at: end, metric: arbitrage.missed, max: 5, as-written: true}
  - {at: end, metric: arbitrage.precision, min: 100%}
  - {at: end, metric: arbitrage.recall, min: 85%, as-written: true, says: "The detectors find {value} of the planted cycles."}
  - {at: end, metric: arbitrage.delay, max: 1.5s, as-written: true}
  - {sometimes: opportunity-open}

measure: [arbitrage.recall, arbitrage.quotes, arbitrage.opportunities]
