package dsim.scenarios.program.process;

import dsim.sim.socket.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.stream.Collectors;

/// The files that a program sees as `/etc/hosts` and `/etc/resolv.conf`. A library with its own resolver, such as
/// Netty, reads them instead of asking the system. Both runtimes look for them in the directory `etc` of the node's
/// disk.
final class ResolverFiles {

    /// Nothing answers at this address, but without a name server, a resolver would choose a public one.
    private static final String RESOLV_CONF = "nameserver 127.0.0.1\n";

    private static final FileTime START_OF_RUN = FileTime.from(Instant.parse("2000-01-01T00:00:00Z"));

    private ResolverFiles() {}

    /// Writes both files, unless the disk has them from an earlier start.
    static void write(Path disk, Host host) throws IOException {
        Path etc = disk.resolve("etc");
        if (Files.exists(etc)) {
            return;
        }
        String hosts = host.addressesByName().entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
                .collect(Collectors.joining());
        Files.createDirectory(etc);
        Files.setLastModifiedTime(Files.writeString(etc.resolve("hosts"), hosts), START_OF_RUN);
        Files.setLastModifiedTime(Files.writeString(etc.resolve("resolv.conf"), RESOLV_CONF), START_OF_RUN);
    }
}
