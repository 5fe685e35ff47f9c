seed: 66  # with this seed, all three servers lose their unsynced data
stop: {at: 45s}
nodes:
  z:
    java: "-cp lib/* org.apache.zookeeper.server.quorum.QuorumPeerMain {name}/zoo.cfg"
    count: 3
    host: "{name}"
  c: {java: "-cp lib/* Client.java", start: {at: 34s}}
faults: [{at: 35s, for: 1s, power-loss: z}]
expect: [{always: {never-prints: the write is lost}}, {finally: {prints: the write is kept}}]
