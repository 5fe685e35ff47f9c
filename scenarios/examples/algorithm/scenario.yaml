question: Does every node receive the news, although a third of all messages is lost?
expected: Yes. The first node repeats it until all have confirmed.
stop: {at: 10s}
network: {latency: 5ms..20ms, loss: 33%}
nodes:
  n: {run: #name#, count: 5}
expect:
  - {eventually: all-informed, within: 10s, says: "All nodes have the news after {value}."}
