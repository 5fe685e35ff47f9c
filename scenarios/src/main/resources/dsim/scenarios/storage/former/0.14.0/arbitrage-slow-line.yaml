scenario: arbitrage-slow-line
format: 1
question: An exchange is 150 ms away. Which of its cycles does the detector see while they still pay?
expected: >
  The detector sees each cycle 150 ms late, so the cycle that lasts 80 ms has already ended by then.
  It misses the cycle that comes and goes while it is down. All prices are invented.

seed: 1
stop: {at: 12s}

network: {latency: 150ms}

nodes:
  market:
    run: currency-exchange
    params:
      script: |
        # seconds, pair, bid, ask, size of the bid, size of the ask
        0,    BTC/USD, 50000,  50010,  2,  2
        0,    ETH/USD, 2500,   2501,   30, 30
        0,    ETH/BTC, 0.05,   0.0501, 10, 10
        2,    ETH/BTC, 0.0505, 0.0506, 4,  10
        3,    ETH/BTC, 0.05,   0.0501, 10, 10
        4,    ETH/USD, 2530,   2531,   1,  30
        4.08, ETH/USD, 2500,   2501,   30, 30
        6.5,  BTC/USD, 50400,  50410,  1,  2
        7,    BTC/USD, 50000,  50010,  2,  2
        10,   ETH/BTC, 0.0495, 0.0496, 10, 3
        10.4, ETH/BTC, 0.05,   0.0501, 10, 10
  detector: {run: arbitrage, params: {feed: market, exchange: kraken, fee: 0.1%}}

faults:
  - {at: 6s, crash: detector}
  - {at: 7s, restart: detector}

expect:
  - {always: no-false-loops}
  - {at: end, metric: arbitrage.opportunities, min: 3, max: 3, as-written: true}

measure: [arbitrage.recall, arbitrage.delay]
