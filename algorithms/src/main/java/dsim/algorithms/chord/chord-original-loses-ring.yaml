scenario: chord-original-loses-ring
format: 1
question: Two of six members crash, one after the other. Does the original protocol keep the ring?
expected: >
  No. Emma's successors are Carla and Frank. Carla crashes; Emma drops her, asks Frank for his predecessor, hears "Carla" and adopts her
  again without a check, because Frank has not noticed yet. Then Frank crashes, and Emma's list holds dead members only: she has lost the
  ring for ever, although three others are alive. `chord-corrected-keeps-ring` is the same with the corrected protocol.

stop: {at: 60s}
network: {latency: 10ms}

nodes:
  emma: {run: chord, params: {rules: original, bits: 6, successors: 2, begin: complete, stabilise-every: 1s}}
  carla: {run: chord, params: {rules: original, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}
  frank: {run: chord, params: {rules: original, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}
  anna: {run: chord, params: {rules: original, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}
  david: {run: chord, params: {rules: original, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}
  ben: {run: chord, params: {rules: original, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}

faults:
  - {at: 5s, crash: carla}
  - {at: 10s, crash: frank}

expect:
  - {eventually: ring-lost, within: 10s, after: crash, as-written: true}
  - {finally: ring-lost}
  - {at: end, metric: messages.delivered, min: 1}    # without any message, every protocol would lose the ring

measure: [chord.maintenance]
