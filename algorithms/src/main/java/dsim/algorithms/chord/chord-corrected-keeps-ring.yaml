scenario: chord-corrected-keeps-ring
format: 1
question: The same two crashes with the corrected protocol. Does it keep the ring?
expected: >
  Yes. Emma asks Carla before she adopts her again, hears nothing, and keeps Frank and the member behind him. When Frank crashes she
  goes on with that one.

stop: {at: 60s}
network: {latency: 10ms}

nodes:
  emma: {run: chord, params: {rules: corrected, bits: 6, successors: 2, begin: complete, stabilise-every: 1s}}
  carla: {run: chord, params: {rules: corrected, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}
  frank: {run: chord, params: {rules: corrected, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}
  anna: {run: chord, params: {rules: corrected, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}
  david: {run: chord, params: {rules: corrected, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}
  ben: {run: chord, params: {rules: corrected, bits: 6, successors: 2, begin: complete, stabilise-every: 30s}}

faults:
  - {at: 5s, crash: carla}
  - {at: 10s, crash: frank}

expect:
  - {eventually: one-ring, within: 1s, after: crash}
  - {eventually: ordered-ring, within: 45s, after: crash}
  - {always: stable-base}
  - {finally: successors-right}

measure: [chord.maintenance]
