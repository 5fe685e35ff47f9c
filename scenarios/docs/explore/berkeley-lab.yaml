# A known limit: slaves connect only once, and apply an outdated time.
# To avoid the faults that show this limit, explore with: --faults late
stop: {at: 60s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..2s, to: 6s}
nodes: {master: {run: berkeley-master}, slave: {run: berkeley-slave, count: 2, clock: {offset: 5s..10s}}}
expect: [{at: end, metric: clock.skew, max: 100ms}]
