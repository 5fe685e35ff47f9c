stop: {at: 1s}
nodes:
  p: {java: Agent.java}
expect:
  - {finally: {prints: Java/17}}
