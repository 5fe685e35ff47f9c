scenario: arbitrage-feed-restarts
format: 1
question: A feed drops subscribers after 19 s, and crashes once. Do they recover?
expected: >
  The detector that renews its subscription in time misses nothing while the feed is up. The other one subscribes again after
  3 s of silence and receives quotes at once. After the crash both receive quotes again within 3 s of the restart.

seed: 6
stop: {at: 120s}

network: {latency: 5ms..20ms}

nodes:
  feed: {run: pricefeed, params: {lifetime: 19s, arbitrage: 50%}}
  careful: {run: arbitrage, params: {feed: feed, renew: 15s}}
  trusting: {run: arbitrage, params: {feed: feed}}

faults:
  - {at: 60s, crash: feed}
  - {at: 70s, restart: feed}

expect:
  - {always: loops-pay}
  - {eventually: feed-heard, within: 1s, as-written: true}
  - {eventually: feed-heard, within: 4s, after: restart, as-written: true, says: "All detectors receive quotes again within {value} after the restart."}
  - {at: end, metric: arbitrage.precision, min: 100%}
  - {eventually: feed-heard, after: restart}

measure: [arbitrage.recall, arbitrage.quotes, arbitrage.opportunities]
