question: Does the subscriber report each profitable cycle, and nothing else?
stop: {at: 60s}
nodes:
  # The student's program. Each copy gets one part of the script, so that a defect costs only the duties that it concerns.
  p:
    python: lab3.py localhost 50403
    folder: reference       # grade puts the folder of each student here
    count: 6
    start: {at: 1s, every: 10s}
    exceptions: allowed     # an exception counts by what the program then fails to print
  feed:
    run: pricefeed
    params:
      layout: new
      any-host: true
      # time,base,quote,price. A row with an earlier time than the one before it arrives late.
      script: |
        # p1: a cycle of three steps, in one direction and in the other
        0,GBP,USD,1.28125
        0,USD,JPY,118.5
        0,EUR,USD,1.171875
        1,GBP,USD,1.28125
        1,USD,JPY,118.5
        1,EUR,USD,1.171875
        2,GBP,USD,1.28125
        2,USD,JPY,118.5
        2,EUR,USD,1.171875
        2,GBP,JPY,156.8
        3,GBP,USD,1.28125
        3,USD,JPY,118.5
        3,EUR,USD,1.171875
        3,GBP,JPY,143.7
        # p2: a cycle of four steps, likewise
        11,GBP,USD,1.28125
        11,USD,JPY,118.5
        12,GBP,USD,1.28125
        12,USD,JPY,118.5
        12,CAD,GBP,0.578125
        12,CAD,JPY,82.7
        13,GBP,USD,1.28125
        13,USD,JPY,118.5
        13,CAD,GBP,0.578125
        13,CAD,JPY,91.1
        # p3: a cycle without the dollar
        21,EUR,USD,1.171875
        21,EUR,GBP,0.859375
        21,GBP,JPY,151.75
        22,EUR,USD,1.171875
        22,EUR,GBP,0.859375
        22,GBP,JPY,151.75
        23,EUR,USD,1.171875
        23,EUR,GBP,0.859375
        23,GBP,JPY,151.75
        23,EUR,JPY,140.07
        24,EUR,USD,1.171875
        24,EUR,GBP,0.859375
        24,GBP,JPY,151.75
        24,EUR,JPY,140.07
        # p4: late quotes would change the profit, in one direction and in the other
        31,GBP,USD,1.28125
        31,USD,CAD,1.40625
        31,CAD,GBP,0.5701
        32,GBP,USD,1.28125
        32,USD,CAD,1.40625
        30.8,CAD,GBP,0.6007
        33,GBP,USD,1.28125
        33,USD,CAD,1.40625
        33,CAD,GBP,0.5763
        34,GBP,USD,1.28125
        34,USD,CAD,1.40625
        34,CAD,GBP,0.5254
        35,GBP,USD,1.28125
        35,USD,CAD,1.40625
        33.8,CAD,GBP,0.5084
        36,GBP,USD,1.28125
        36,USD,CAD,1.40625
        36,CAD,GBP,0.5201
        # p5: CAD/GBP expires twice, and would then pay more
        41,GBP,USD,1.28125
        41,USD,CAD,1.40625
        41,CAD,GBP,0.5713
        42,GBP,USD,1.28125
        42,USD,CAD,1.40625
        43,GBP,USD,1.34375
        43,USD,CAD,1.40625
        44,GBP,USD,1.34375
        44,USD,CAD,1.40625
        44,CAD,GBP,0.5584
        45,GBP,USD,1.34375
        45,USD,CAD,1.40625
        45,CAD,GBP,0.5106
        46,GBP,USD,1.34375
        46,USD,CAD,1.40625
        47,GBP,USD,1.28125
        47,USD,CAD,1.40625
        48,GBP,USD,1.28125
        48,USD,CAD,1.40625
        48,CAD,GBP,0.5222
        # p6: cycles without any profit
        51,GBP,USD,1.25
        51,USD,JPY,108
        51,EUR,USD,1.125
        52,GBP,USD,1.25
        52,USD,JPY,108
        52,EUR,USD,1.125
        52,GBP,JPY,135
        53,GBP,USD,1.25
        53,USD,JPY,108
        53,EUR,USD,1.125
        53,GBP,JPY,135
        53,EUR,JPY,121.5
faults:                     # each copy leaves its port to the next
  - {at: 10s, crash: p1, may-be-idle: true}
  - {at: 20s, crash: p2, may-be-idle: true}
  - {at: 30s, crash: p3, may-be-idle: true}
  - {at: 40s, crash: p4, may-be-idle: true}
  - {at: 50s, crash: p5, may-be-idle: true}
expect:
  - finally: {checker: duties.py}
    says: The subscriber reports every profitable cycle, and no other.
