scenario: arbitrage-calm-feed
format: 1
question: A feed quotes five currencies against the dollar only. Does a detector with tolerance 0 report arbitrage?
expected: >
  No. Without quotes between two of the five currencies there is no cycle, and an exchange back and forth at one price yields
  nothing. With tolerance 0 a search that trusts sums of logarithms would report rounding errors; here the exact product of
  the prices decides.

seed: 4
stop: {at: 120s}

network: {latency: 1ms..30ms}

nodes:
  feed: {run: pricefeed, params: {arbitrage: 0%, out-of-order: 0%, gap: 5%, layout: old}}
  exact: {run: arbitrage, params: {feed: feed, tolerance: 0}}
  usual: {run: arbitrage, params: {feed: feed}}

expect:
  - {always: nothing-found}
  - {eventually: feed-heard, within: 1s, as-written: true}
  - {eventually: feed-heard, within: 20s}

measure: [arbitrage.opportunities, arbitrage.quotes]
