question: Which overlay do the peers build, and what is the exponent α of its degrees?
stop: {at: 30s}
nodes:
  seed: {python: "seed.py {5000+n}", count: 3}
  p:
    python: "peer.py {6000+n} preferential"
    count: 21
    start: {at: 1s, every: 200ms}
    watch:
      - {line: 'New neighbour (\S+)', link: $1}
      - {line: 'Dead neighbour (\S+)', unlink: $1}
expect:
  - {at: end, metric: overlay.components, max: 1, says: "All running peers are connected."}
measure: [overlay.alpha.quoted, messages.sent, overlay.edges]
