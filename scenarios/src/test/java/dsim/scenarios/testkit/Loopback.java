package dsim.scenarios.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Assumptions;

/// Loopback addresses beyond 127.0.0.1. Linux has all of 127/8, macOS only those with an alias.
public final class Loopback {
    private Loopback() {}

    /// The host; the test is skipped if this machine does not have it.
    public static String assumed(String host) {
        try {
            new ServerSocket(0, 1, InetAddress.getByName(host)).close();
            return host;
        } catch (IOException _) {
            return Assumptions.abort("this machine has no address " + host);
        }
    }
}
