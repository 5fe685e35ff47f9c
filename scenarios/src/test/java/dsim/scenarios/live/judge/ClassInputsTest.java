package dsim.scenarios.live.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.gcd.live.Identity;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.live.LiveRuns;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// dsim accepts the values that it prints, and says at the start if it cannot use a student's input as it is.
class ClassInputsTest {

    @TempDir
    private Path directory;

    private Shell.Said run(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }

    private String digest(String command) {
        Shell.Said said = run(command + " --json");
        return JsonMapper.shared().readTree(said.out()).required("digest").asString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run bully --identity 40/1234567 | run bully --identity 40,1234567
        run berkeley --clock mit=−7min  | run berkeley --clock mit=-7min
        """)
    @Tag("proof")
    void acceptsWhatItPrints(String printed, String typed) {
        assertEquals(digest(typed), digest(printed));
    }

    @Test
    void readsAPrintedIdentity() {
        assertEquals(new Identity(40, 1_234_567), Identity.parse("40/1234567"));
    }

    @Test
    @Tag("proof")
    void saysThatZeroDaysCountAsAYear() {
        run("run bully --nodes 2 --identity 0,1234567").assertSays(ExitCode.OK, "0 days count as 365");
        assertEquals("", run("run bully --nodes 2 --identity 365,1234567").err());
    }

    @Test
    @Tag("proof")
    void warnsOfAGossipSeedAtAnIpv6Address() {
        assertTrue(run("live gossip-seed --listen [::1]:0 --for 1ms").err().contains("IPv4"));
    }

    @Test
    @Tag("proof")
    void refusesAGossipPeerAtAnIpv6Address() throws IOException {
        Files.writeString(directory.resolve("seeds.txt"), "127.0.0.1:1");

        run("live gossip-peer --seeds seeds.txt --listen [::1]:0").assertSays(ExitCode.USAGE, "IPv4");
    }

    @ParameterizedTest
    @CsvSource({"2001:db8::1, 1", "192.0.2.1, 0"})
    void warnsOfAGossipPeerWithAnIpv6AddressInTheFile(String ip, int warnings) {
        Scenario scenario = LiveRuns.read(
                        "{stop: {at: 1s}, nodes: {seed: {run: gossip-lab-seed}, peer: {run: gossip-lab-peer}}}")
                .orThrow();
        Placement placement = new Placement(ImmutableSet.of("peer"), ImmutableMap.of(), true, 0);
        ImmutableMap<Address, Address> known = ImmutableMap.of(
                Group.address("seed"), Address.of(ip, 7001), Group.address("peer"), Address.of(ip, 7002));

        assertEquals(
                warnings, new Mismatches(placement, scenario, known).warnings().size());
    }
}
