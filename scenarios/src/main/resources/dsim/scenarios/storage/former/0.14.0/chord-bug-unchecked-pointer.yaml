scenario: chord-bug-unchecked-pointer
format: 1
question: >
  An exercise. Two of six members crash, three seconds apart. With two successors each, nobody should lose the ring. These nodes have a
  bug: who has to die when?
expected: >
  Two successors are enough, since repairs take less than three seconds. With nodes.n.params.bug=none they are; now one seed in
  two hundred fails.

seed: 1
stop: {at: 15s}

network: {latency: 5ms..20ms}

nodes:
  n:
    run: chord
    count: 6
    params: {bug: unchecked-pointer, begin: complete, bits: 8, successors: 2, replicas: 1, stabilise-every: 1s..2s}

faults:
  - {at: 5s, crash: {pick: 1, of: n}}
  - {at: 8s, crash: {pick: 1, of: n}}

expect:
  - {eventually: one-ring, within: 2.6s, after: crash,
     says: "In this run, the ring survives the crashes; 'dsim hunt chord-bug-unchecked-pointer' finds the bug."}

measure: [chord.maintenance]
