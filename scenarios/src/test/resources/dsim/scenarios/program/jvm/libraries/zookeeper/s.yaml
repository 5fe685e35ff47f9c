stop: {at: 8s}
nodes:
  z: {java: "-cp lib/* org.apache.zookeeper.server.ZooKeeperServerMain zoo.cfg"}
  c:
    java: "-cp lib/* Client.java {name} z:2181 sync"
    start: {at: 1s}
    watch:
      - {line: '^(c\S+) put (\S+)', begin: put, value: $2, op: $1}
      - {line: '^(c\S+) get', begin: get, op: $1}
      - {line: '^(c\S+) ok (\S+)', end: $2, op: $1}
faults: [{at: 3s, for: 1s, crash: z}]
expect: [{linearizable: register}, {eventually: {prints: ' ok ', node: c}, after: crash}]
