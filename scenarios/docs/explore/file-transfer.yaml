# A known limit: clients connect only once.
# To avoid the faults that show this limit, explore with: --faults late,loss,pause
stop: {at: 60s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..500ms, to: 500ms}
nodes:
  server: {run: file-transfer, params: {size: 32KiB, piece: 16KiB}}
  client: {run: file-transfer, count: 2, params: {size: 32KiB, piece: 16KiB}}
expect: [{finally: clients-complete}]
