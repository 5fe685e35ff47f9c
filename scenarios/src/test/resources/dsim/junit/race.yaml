stop: {at: 30s}
nodes: {a: {java: dsim.junit.Race}}
expect: [{always: {never-prints: LOST}}]
