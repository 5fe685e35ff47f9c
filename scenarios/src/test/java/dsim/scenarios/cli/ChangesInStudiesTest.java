package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In studies and in `export`, an option changes a scenario as it does in `run`.
class ChangesInStudiesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        measure elections --sizes 9 --seeds 1 --csv - | gcd-birthday-election | --crash leader@12s
        measure elections --sizes 4 --seeds 1 --csv - | ring-leader-crash | --latency 50ms --probe-every 2s
        measure alpha --bootstrap 0 --csv - | gossip-lab | --nodes 30 --attach preferential --links 3 --loss 1%
        export --format shiviz | ring-leader-crash | --nodes 4 --partition p1@2s+1s --loss 1% --probe-every 2s
        export --format shiviz --nodes p1,p2 | ring-leader-crash | --nodes p=3 --crash p1@1s
        """)
    @Tag("proof")
    void givesTheResultOfTheChangedRun(String command, String scenario, String changes) {
        dsim("run " + scenario + " " + changes + " --out saved");

        Shell.Said changed = dsim(command + " " + scenario + " " + changes);

        changed.assertSays(ExitCode.OK);
        assertEquals(dsim(command + " saved").out().replace("saved", scenario), changed.out());
        assertNotEquals(dsim(command + " " + scenario).out(), changed.out());
    }

    @ParameterizedTest
    @CsvSource({
        "measure elections --crash leader@1s, needs a scenario",
        "measure elections --sizs 4, --sizes",
        "measure elections ring --probe-evry 1s, --probe-every",
        "measure alpha gossip-lab --protocol, leave out --protocol",
        "export ring --format scenario --loss 1%, only --out"
    })
    void refusesAnOptionThatWouldBeIgnored(String command, String hint) {
        dsim(command).assertSays(ExitCode.USAGE, hint);
    }

    private Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }
}
