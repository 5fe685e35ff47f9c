question: Does the subscriber report each profitable cycle, and nothing else?
stop: {at: 72s}
nodes:
  # The seed draws the prices of the feed, and the date of both clocks.
  feed:
    python: feed.py 50403 new
    folder: .
    clock: {year: 2020..2029}
  # The student's program. Each copy gets one part of the test, so that a defect costs only the duties that it concerns.
  p:
    python: lab3.py localhost 50403
    folder: reference       # grade puts the folder of each student here
    count: 6
    start: {at: 100ms, every: 12s}
    clock: {year: 2020..2029}
    exceptions: allowed     # an exception counts by what the program then fails to print
faults:                     # each copy leaves its port to the next
  - {at: 12s, crash: p1, may-be-idle: true}
  - {at: 24s, crash: p2, may-be-idle: true}
  - {at: 36s, crash: p3, may-be-idle: true}
  - {at: 48s, crash: p4, may-be-idle: true}
  - {at: 60s, crash: p5, may-be-idle: true}
expect:
  - finally: {checker: duties.py}
    says: The subscriber reports every profitable cycle, and no other.
