question: Does the client greet every member, also if one is dead or silent?
stop: {at: 80s}
nodes:
  gcd: {run: gcd, params: {dialect: any, lab: 1, listed: [m1, m2, m3, m4]}}
  m: {run: gcd-member, count: 4, params: {dialect: any}}
  # The student's program. p1 finds all members, p2 one dead member, p3 two dead ones, and p4 a silent one.
  p:
    python: lab1.py localhost 23600
    folder: reference       # grade puts the folder of each student here
    count: 4
    start: {at: 1s, every: 20s}
    writes: whole           # the lab lets programs take one recv for one message
    exceptions: allowed     # an exception counts by what the program then fails to do
faults:                     # the seed picks the members; after m4 alone, nobody would be left to greet
  - {at: 20s, for: 19s, crash: {pick: 1, of: [m1, m2, m3]}}
  - {at: 40s, for: 19s, crash: {pick: 2, of: m}}
  - {at: 60s, pause: {pick: 1, of: [m1, m2, m3]}, may-be-idle: true}    # without this line, there is no duty 'silent'
expect:
  - finally: {checker: duties.py}
    says: The client greets every live member, and prints each answer.
