question: Does the highest live member lead after a late join, a crash and a return?
stop: {at: 130s}
nodes:
  gcd: {run: gcd, params: {dialect: any}}
  # dsim's members. m1 learns the dialect from p1 and p2. m2 joins after the crash, and so starts an election.
  m:
    run: gcd-bully
    count: 2
    start: {at: 0s, every: 81s}
    identity: [{days: 175, su-id: 1000175}, {days: 5, su-id: 1000005}]
    params: {dialect: any, probe-after: never, answer-within: 5s, coordinator-within: 10s}
  # The student's programs. From the lowest to the highest: m2, p2, p4, m1, p1, p3.
  p:
    python: "lab2.py localhost 23600 {n*3%5*70} {1000000+n*3%5*70}"
    folder: reference       # grade puts the folder of each student here
    count: 4
    start: {at: 1s, every: 20s}
    writes: whole           # the lab lets programs take one recv for one message
    exceptions: allowed     # an exception counts by what the program then fails to send
    watch:
      - {sends: COORDINATOR|COORDINATE|I_AM_LEADER, leader: self}
      - {receives: COORDINATOR|COORDINATE|I_AM_LEADER, leader: $sender}
faults:
  - {at: 80s, for: 35s, crash: p3}
expect:
  - finally: {checker: duties.py}
    says: The messages show no neglected duty of a member.
