stop: {at: 30s}
nodes:
  p: {run: bully, count: 7}
faults:
  - {at: 5s, partition: {of: p, into: 1}}
  - {at: 5s, partition: {of: p, into: 8}}
  - {at: 5s, partition: {of: p}}
  - {at: 5s, partition: {into: 2}}
  - {at: 5s, partition: {of: p, into: 2, blocks: [p1, p2]}}
  - {at: 5s, partition: {blocks: [p1]}}
  - {at: 5s, partition: {blocks: [[p1, p2], p2]}}
  - {at: 5s, partition: {blocks: [p1, p9]}}
  - {at: 5s, partition: p}
