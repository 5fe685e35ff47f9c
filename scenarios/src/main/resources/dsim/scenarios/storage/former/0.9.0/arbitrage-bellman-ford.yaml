scenario: arbitrage-bellman-ford
format: 1
question: A feed publishes a table of prices. Does Bellman–Ford find a profitable cycle?
expected: >
  Yes: 100 dollars buy 90.91 euros, which buy 81.82 pounds, which buy 102.27 dollars. The weights −log(rate) of these exchanges add up to
  less than 0, so an edge can still be relaxed after the last round. To use your own prices, set the parameter script to the name of a file.

seed: 1
stop: {at: 10s}

network: {latency: 5ms..20ms}

nodes:
  feed:
    run: pricefeed
    params:
      script: |
        0,EUR,USD,1.10
        0,GBP,USD,1.25
        0,EUR,GBP,0.90
  detector: {run: arbitrage, params: {feed: feed, search: bellman-ford, silence-after: 1min}}

expect:
  - {always: no-false-loops}
  - {eventually: loops-pay, within: 2s, as-written: true}   # other prices may have no cycle to check

measure: [arbitrage.opportunities, arbitrage.quotes]
