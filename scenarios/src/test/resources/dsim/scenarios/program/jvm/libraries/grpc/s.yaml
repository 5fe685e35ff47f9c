stop: {at: 12s}
nodes:
  server: {java: "-cp lib/* Echo.java server"}
  client: {java: "-cp lib/* Echo.java client", start: {at: 1s}}
faults: [{at: 3s, for: 2s, crash: server}]
expect: [{finally: {prints: failed UNAVAILABLE}}, {finally: {prints: echo hello 20}}]
