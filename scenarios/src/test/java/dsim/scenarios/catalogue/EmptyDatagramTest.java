package dsim.scenarios.catalogue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The answer to an empty text is an empty datagram, which the client does not count.
class EmptyDatagramTest {

    @Test
    void theReportSaysWhyTheClientGivesUp(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("empty.yaml"), """
                scenario: empty
                format: 1
                stop: {at: 1s}
                nodes:
                  server: {run: uppercase-server, params: {transport: udp}}
                  client: {run: uppercase-client, params: {transport: udp, server: server, text: ""}}
                """);

        Shell.in(directory).run("run", "empty.yaml", "--json").assertSays(ExitCode.OK, "an empty datagram");
    }
}
