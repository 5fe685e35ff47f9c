stop: {at: 30s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..500ms, to: 500ms}
nodes: {tracker: {run: torrent-tracker}, p: {run: torrent-client, count: 2}}
