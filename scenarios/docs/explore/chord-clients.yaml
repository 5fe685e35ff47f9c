# A known limit: a client gives up an unanswered request.
# To avoid the faults that show this limit, explore with: --faults late,pause
stop: {at: 15s}
network: {latency: 5ms..20ms}
chaos: {kinds: [crash, pause, loss], for: 100ms..500ms, to: 500ms}
nodes:
  n: {run: chord, count: 1}
  store: {run: chord-store, params: {table: "id,name,position,year\na,b,c,1"}}
  query: {run: chord-query, start: {at: 200ms}, params: {key: a1}}
expect: [{finally: requests-done}]
