stop: {at: 3s}
nodes: {p: {java: "Bank.java {n}", count: 2, start: {at: 0s, every: 1s}}}
