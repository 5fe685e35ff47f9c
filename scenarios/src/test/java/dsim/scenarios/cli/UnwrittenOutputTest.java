package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.option.Subcommands;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands whose output goes to a full disk. */
class UnwrittenOutputTest {

    private static final String SENTENCE = "dsim: the output could not be written completely: is the disk full?\n";

    @TempDir
    private Path directory;

    private Shell.Said intoFullDisk(String... args) {
        Writer full = new Writer() {
            @Override
            public void write(char[] text, int from, int count) throws IOException {
                throw new IOException("No space left on device");
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        return Shell.in(directory).run(new PrintWriter(full), args);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run uppercase-two-clients --json",
                "run uppercase-two-clients --narrate",
                "sweep uppercase-two-clients --seeds 1..2 --md",
                "check uppercase-two-clients --resolved",
                "export uppercase-two-clients --format mermaid",
                "list --json",
                "explain bully",
                "completion"
            })
    void isAnError(String command) {
        Shell.Said said = intoFullDisk(command.split(" ", -1));

        assertEquals(ExitCode.USAGE, said.exitCode(), said.err());
        assertEquals(true, said.err().endsWith(SENTENCE), said.err());
    }

    @Test
    void isAnErrorForEveryCommand() {
        for (String command : Main.commandLine(Shell.in(directory).console(), Subcommands.ALL)
                .getSubcommands()
                .keySet()) {
            Shell.Said said = intoFullDisk(command, "--help");

            assertEquals(List.of(ExitCode.USAGE, SENTENCE), List.of(said.exitCode(), said.err()), command);
        }
    }

    /** As {@code cp} and {@code >} do. A device such as {@code /dev/full} would be replaced in the same way. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "torrent-make data --out link",
                "run uppercase-two-clients --html link",
                "export uppercase-two-clients --format mermaid --out link"
            })
    void keepsSymbolicLinks(String command) throws IOException {
        Files.writeString(directory.resolve("data"), "hello, little swarm");
        Path target = Files.writeString(directory.resolve("target"), "old");
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("target"));

        Shell.Said said = Shell.in(directory).run(command.split(" ", -1));

        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        assertTrue(Files.isSymbolicLink(link));
        assertNotEquals("old".length(), Files.size(target));
    }
}
