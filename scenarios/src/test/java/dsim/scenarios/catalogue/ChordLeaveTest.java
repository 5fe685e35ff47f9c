package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Node n2 leaves while its stabilize call is open. In release 0.15.0, which wrote the record, n2 then formed a ring of
/// its own.
class ChordLeaveTest {

    private static final Path FILES = Path.of("src/test/resources/corrections").toAbsolutePath();
    private static final String SCENARIO = FILES.resolve("chord-leave.yaml").toString();

    @TempDir
    private Path directory;

    @Test
    void leavesOneRing() {
        Shell.in(directory).run("run", SCENARIO).assertSays(ExitCode.OK, "the members form one ring");
    }

    @Test
    void replaysTheEarlierRunIdentically() {
        Shell.in(directory)
                .run("replay", FILES.resolve("chord-leave").toString())
                .assertSays(ExitCode.OK, "identical", "2 separate rings");
    }

    @Test
    void showsItsSwitchNowhere() throws IOException {
        Shell shell = Shell.in(directory);
        shell.run("run", SCENARIO, "--out", "new").assertSays(ExitCode.OK);

        shell.run("run", SCENARIO, "--stay-away=false").assertSays(ExitCode.USAGE, "unknown option");
        assertFalse(Files.readString(directory.resolve("new/run.json")).contains("stay-away"));
        assertFalse(shell.run("check", "--schema").out().contains("stay-away"));
        assertFalse(shell.run("explain", "chord").out().contains("stay-away"));
        assertFalse(shell.run("live", "chord", "--help").out().contains("stay-away"));
    }
}
