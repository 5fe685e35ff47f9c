question: Does the master synchronize three wrong clocks?
stop: {at: 40s}
nodes:
  master: {python: master.py 8080}
  s:
    python: slave.py localhost 8080
    count: 3
    start: {at: 1s, every: 500ms}
    clock: {offset: -2s..2s, drift: -100ppm..100ppm}
expect:
  - {finally: {prints: synchronized, node: s}, says: "A slave is synchronized: {value}."}
