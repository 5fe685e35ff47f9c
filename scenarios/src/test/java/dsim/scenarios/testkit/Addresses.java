package dsim.scenarios.testkit;

import com.google.common.io.Closer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes the file of `--addresses`. Its ports must be known before the nodes start, so they are ports that were free a
/// moment ago.
public final class Addresses {

    public static final String FILE = "addresses.txt";

    private Addresses() {}

    /// Lists the nodes under the name `localhost`, which is not the address that actors see.
    public static void write(Path directory, String... nodes) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Closer sockets = Closer.create()) {
            for (String node : nodes) {
                ServerSocket free = sockets.register(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
                text.append(node + " localhost:" + free.getLocalPort() + "\n");
            }
        }
        Files.writeString(directory.resolve(FILE), text);
    }

    /// The command that runs some nodes of a scenario, whose name may be followed by options.
    public static String[] only(String nodes, String scenario) {
        return ("live run " + scenario + " --only " + nodes + " --addresses " + FILE).split(" ", -1);
    }
}
