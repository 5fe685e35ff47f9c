import org.jgroups.JChannel;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/// A member of a replicated map that also reads and writes it.
/// It prints each operation, so that dsim can check the history.
void main() throws Exception {
    String id = System.getProperty("id");
    JChannel channel = new JChannel("members.xml").name(id);
    ReplicatedStateMachine<String, String> map = new ReplicatedStateMachine<>(channel);
    map.timeout(1000).addRoleChangeListener(role -> IO.println("role " + role));
    channel.connect("map");

    Random random = new Random();
    while (true) {
        Thread.sleep(100 + random.nextInt(400));
        String operation = "#" + Integer.toString(random.nextInt(1 << 30), 36);
        String key = "k" + random.nextInt(Integer.getInteger("keys", 5));
        try {
            if (random.nextBoolean()) {
                IO.println(operation + " put " + key + " " + operation);
                map.put(key, operation);
                IO.println(operation + " ok done");
            } else {
                IO.println(operation + " get " + key);
                IO.println(operation + " ok " + map.get(key));
            }
        } catch (Exception e) {
            IO.println(operation + " failed: " + e); // it may still take effect
        }
    }
}
