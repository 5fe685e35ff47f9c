stop: {at: 30s}
network: {bandwidth: 10}
nodes:
  p: {run: store, params: {size-max: 64}, up: 10MBps, down: 1Mb/s}
  q: {run: store, params: {size-max: 64K}, up: fast, down: 0bit/s}
  r: {run: store, params: {size-max: 64kib}, up: {rate: 10 Mbit/s, queue: 5}}
