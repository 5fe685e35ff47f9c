stop: {at: 3s}
nodes:
  p:
    python: "announce.py 10.0.0.{n} 10.0.0.1 10.0.0.2 10.0.0.3"
    host: "10.0.0.{n}"
    count: 3
    watch: [{sends: COORDINATOR, link: $receiver}]
