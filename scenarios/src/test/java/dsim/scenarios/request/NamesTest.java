package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the meaning of names, and the commands that errors offer. The oracle is the command that spells everything
/// out.
class NamesTest {

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    @Test
    void aShortNameIsTheLastChoice() throws IOException {
        assertEquals(dsim().digest("run cristian-lab"), dsim().digest("run cristian"));
        for (Lab lab : Labs.ALL) {
            assertEquals(
                    lab.scenario(),
                    Resolver.forReading(Shell.in(directory).console())
                            .scenario(lab.name())
                            .read()
                            .orThrow()
                            .name());
        }

        Files.writeString(directory.resolve("cristian"), "stop: {at: 1s}\nnodes: {p: {run: bully}}");
        assertEquals("cristian", dsim().json("run cristian").get("scenario").asString());
    }

    @ParameterizedTest
    @CsvSource({
        "cristian, serve clock",
        "bully, serve gcd",
        "arbitrage, serve pricefeed",
        "torrent, serve tracker",
        "gossip, live gossip-seed"
    })
    void aShortNameStartsTheServer(String lab, String command) {
        assertEquals(dsim().run(command + " --help"), dsim().run("serve " + lab + " --help"));
    }

    @Test
    void eachCommandSaysWhichOfTwoMeaningsItTakes() {
        String name = "ring-process-five-starts";
        String shipped = dsim().digest("run " + name);
        assertEquals(
                "",
                dsim().run("run " + name + " --seed 9 --latency 1ms --out " + name)
                        .err());

        assertEquals(shipped, dsim().digest("run " + name));
        assertNotEquals(shipped, dsim().digest("run ./" + name));
        dsim().run("run " + name).assertSays(ExitCode.OK, "./" + name);
        dsim().run("diff " + name + " ./" + name).assertSays(ExitCode.OK, "--out");
    }

    @ParameterizedTest
    @CsvSource({
        "--duration 10s, --until 10s",
        "--duration=10s --peers 4, --until 10s --nodes 4",
        "--restart p3@30s, --crash p3@30s+1s",
        "--restart p3@30s+4s, --crash p3@30s+4s",
        "--crash p3@30s --restart p3@34s, --crash p3@30s+4s",
        "--restart 34s --crash=p3@30s, --crash p3@30s+4s",
    })
    void anOfferedCommandDoesWhatWasAsked(String wish, String meaning) {
        String offer = Iterables.getOnlyElement(dsim().offers("run bully-leader-crash " + wish));

        assertFalse(offer.contains("--set"), offer);
        assertEquals(dsim().digest("run bully-leader-crash " + meaning), dsim().digest(offer));
    }

    @Test
    void aFolderHidesAShortNameOnlyIfItContainsSomethingToRun() throws IOException {
        Files.createDirectory(directory.resolve("ring"));
        assertEquals(dsim().digest("run ring-process-five-starts"), dsim().digest("run ring"));

        String saved = dsim().digest("run ring --latency 1ms --out ring");

        assertEquals(saved, dsim().digest("run ring"));
        assertTrue(dsim().run("run ring").err().contains("ring-process-five-starts"));
    }
}
