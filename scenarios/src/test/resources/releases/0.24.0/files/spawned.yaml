stop: {at: 10s}
nodes:
  a: {python: spawned.py}
expect:
  - {eventually: {prints: "child: imported"}}
