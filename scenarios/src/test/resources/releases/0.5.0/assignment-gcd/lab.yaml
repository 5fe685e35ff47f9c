question: Does the client greet every member, also if one is dead or silent?
stop: {at: 60s}
nodes:
  gcd: {run: gcd, params: {dialect: any, lab: 1, listed: [m1, m2, m3, m4]}}
  m: {run: gcd-member, count: 4, params: {dialect: any}}
  # The student's program. p1 finds all members, p2 a dead one, and p3 a silent one.
  p:
    python: lab1.py localhost 23600
    folder: reference       # grade puts the folder of each student here
    count: 3
    start: {at: 1s, every: 20s}
    writes: whole           # the lab lets programs take one recv for one message
    exceptions: allowed     # an exception counts by what the program then fails to do
faults:
  - {at: 20s, for: 19s, crash: m2}
  - {at: 40s, pause: m2, may-be-idle: true}    # without this line, there is no duty 'silent'
expect:
  - finally: {checker: duties.py}
    says: The client greets every live member, and prints each answer.
