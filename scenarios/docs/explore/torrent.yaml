# A known limit: if two peers connect to each other at the same time, they close both connections.
# To avoid the faults that show this limit, explore with: --faults late,loss,pause
stop: {at: 40s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..500ms, to: 500ms}
nodes:
  tracker: {run: torrent-tracker}
  seed: {run: torrent-peer, params: {seed: true, size: 32KiB, piece: 16KiB}}
  peer: {run: torrent-peer, params: {size: 32KiB, piece: 16KiB}}
expect: [{finally: peers-complete}]
