stop: {at: 6s}
nodes:
  server: {java: "-cp lib/* Feed.java server"}
  client: {java: "-cp lib/* Feed.java client"}
faults: [{at: 2s, for: 2s, crash: server}]
expect: [{finally: {prints: second 1}}, {finally: {prints: second 5}}]
