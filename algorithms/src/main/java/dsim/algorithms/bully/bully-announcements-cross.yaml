scenario: bully-announcements-cross
format: 1
question: Without probes, the announcement of p2 reaches p1 after the later one of p3. Whom does p1 follow?
expected: >
  p2, for ever, although only p3 leads: a limit of Bully, whose announcements have no number to order them by. The check
  {finally: leader-agreed} would fail. With nodes.p.params.probe-every=1s it passes, since p2 does not answer the probe of p1.

stop: {at: 25s}
network: {latency: 5ms}

nodes:
  p: {run: bully, count: 3, params: {probe-every: never}}

faults:
  - {at: 1ns, for: 3s, crash: p2}
  - {at: 1.5s, for: 3s, crash: p3}
  - {delay: {message: p2->p1 Coordinator#1, by: 15ms}}

expect:
  - {always: at-most-one-leader}
  - {always: lower-never-leads}
