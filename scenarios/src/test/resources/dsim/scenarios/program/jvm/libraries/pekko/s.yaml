stop: {at: 11s}
# Agrona, which Pekko uses, needs the option --add-opens on a real JVM too.
nodes:
  p: {java: "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED -cp lib/* Member.java {name}", count: 2, host: "{name}", start: {at: 0s, every: 500ms}}
faults: [{at: 3s, crash: p2}]
expect: [{finally: {prints: members 2, node: p1}}, {eventually: {prints: members 1, node: p1}, after: crash}]
