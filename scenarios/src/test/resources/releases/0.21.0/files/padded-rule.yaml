stop: {at: 2s}
nodes: {p: {python: "padded.py {n}", count: 2, watch: [{sends: coordinator, leader: self}]}}
