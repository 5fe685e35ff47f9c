import org.apache.zookeeper.*;

/** Creates a znode before the power fails, and looks for it in a new session after the restart. */
public class Client {
    private static final String SERVERS = "z1:2181,z2:2181,z3:2181";

    public static void main(String[] args) throws Exception {
        try (ZooKeeper before = new ZooKeeper(SERVERS, 10_000, e -> {})) {
            before.create("/written", new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            System.out.println("the write is acknowledged");
        }
        Thread.sleep(8_000);
        try (ZooKeeper after = new ZooKeeper(SERVERS, 10_000, e -> {})) {
            after.sync("/");
            System.out.println(after.exists("/written", false) == null ? "the write is lost" : "the write is kept");
        }
    }
}
