stop: {at: 3s}
nodes: {p: {run: bully, count: 3}}
faults: [{lose: p1->p3 Election#99}]
