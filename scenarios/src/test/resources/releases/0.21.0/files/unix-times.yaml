stop: {at: 2s}
nodes:
  feed: {run: pricefeed, params: {script: unix-times.csv}}
  detector: {run: arbitrage, params: {feed: feed}}
expect: [{always: no-false-loops}]
measure: [arbitrage.quotes]
