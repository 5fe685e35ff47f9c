package dsim.scenarios.live;

import static dsim.scenarios.testkit.Addresses.only;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Addresses;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A group survives a real process that comes late with other options, or that is started again.
@Tag("proof")
class ClassMistakesIT {

    private static final String QUICK =
            " --initial-leader none --probe-every 100ms --answer-within 500ms --coordinator-within 3s";

    @TempDir
    private Path directory;

    private Running start(String nodes, String scenario) {
        return Shell.in(directory)
                .start(only(nodes, scenario + " --record group.rec"))
                .records(recording(), "persists");
    }

    private Path recording() {
        return directory.resolve("group.rec");
    }

    private void assertReplays() {
        Shell.in(directory).run("replay", "group.rec").assertSays(ExitCode.OK, "identical: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "raft"})
    void ignoresALatecomerWithMoreNodes(String algorithm) throws IOException {
        Files.writeString(
                directory.resolve("lab.yaml"), "{stop: {at: 1h}, nodes: {p: {run: " + algorithm + ", count: 3}}}");
        String scenario = "lab.yaml" + (algorithm.equals("raft") ? "" : QUICK);
        Addresses.write(directory, "p1", "p2", "p3", "p4");
        Path file = directory.resolve(Addresses.FILE);
        List<String> four = Files.readAllLines(file);
        Files.write(file, four.subList(0, 3));

        try (Running group = start("p1,p2", scenario)) {
            Files.write(file, four);
            try (Program late = Program.dsim(directory, only("p4", scenario + " --nodes 4"))) {
                group.prints("is not in the file of addresses");
                late.prints("so far, p4 called");
            }
            Files.write(file, four.subList(0, 3));
            try (Program third = Program.dsim(directory, only("p3", scenario))) {
                third.prints("p3 hears from");
                group.prints("hears from p3").stop().assertSays(ExitCode.OK);
            }
        }
        assertFalse(Files.readString(recording()).contains("AcceptedLeader[leader=4]"));
        assertReplays();
    }

    /// Other identities are the effect of another seed. Here they are written out, so that p3 takes itself for the
    /// strongest or the weakest node.
    @ParameterizedTest
    @CsvSource({"bully-leader-crash, 13", "bully-leader-crash, 10", "ring-leader-crash, 13"})
    void electsWithoutANodeOfOtherIdentitiesUntilItIsCorrected(String name, int identity) throws Exception {
        Addresses.write(directory, "p1", "p2", "p3");
        String scenario = name + " --nodes 3" + QUICK;
        try (Running group = start("p1,p2", scenario).prints("p2 is the new coordinator")) {
            try (Program odd = Program.dsim(
                    directory, only("p3", scenario + " --set nodes.p.identity=[11,12," + identity + "]"))) {
                group.prints("p3 uses an unknown identity")
                        .records(recording(), "(?s)IdentitiesDiffer.*node\": \"p2[^\\n]*sends ProbeAnswer");
                odd.prints("uses an unknown identity");
                odd.kill();
                odd.exitCode();
            }
            try (Program corrected = Program.dsim(directory, only("p3", scenario))) {
                corrected.prints("p3 is the new coordinator");
                group.prints("learns that p3 leads").stop().assertSays(ExitCode.OK);
            }
        }
        assertFalse(Files.readString(recording()).contains("AcceptedLeader[leader=" + identity + "]"));
        assertReplays();
    }

    /// Nobody would take an unknown candidate off the ring once its own process has ended.
    @Test
    void forwardsNoUnknownCandidateInChangRoberts() throws IOException {
        Addresses.write(directory, "p1", "p2", "p3");
        Files.writeString(
                directory.resolve("lab.yaml"),
                "{stop: {at: 1h}, nodes: {p: {run: chang-roberts, count: 3, params: {initial-leader: none}}}}");
        Shell shell = Shell.in(directory);
        try (Running group =
                shell.start(only("p1,p2", "lab.yaml --record group.rec")).prints("p2 starts")) {
            try (Running odd = shell.start(only("p3", "lab.yaml --set nodes.p.identity=[11,12,13]"))) {
                group.prints("p3 uses an unknown identity");
                odd.stop().assertSays(ExitCode.UNREACHABLE);
            }
            try (Running corrected = shell.start(only("p3", "lab.yaml"))) {
                corrected.prints("p3 is the new coordinator");
                group.prints("learns that p3 leads").stop().assertSays(ExitCode.OK);
            }
        }
        String recorded = Files.readString(recording());
        assertTrue(recorded.contains("sends Election[candidate=3]"));
        assertFalse(recorded.contains("sends Election[candidate=13]"));
        assertReplays();
    }

    @Test
    void doesNotPassAmongTheNodesOfAnotherScenario() throws IOException {
        Addresses.write(directory, "p1", "p2");
        try (Running ring = start("p2", "ring-leader-crash --nodes 2");
                Program bully = Program.dsim(directory, only("p1", "bully-leader-crash --nodes 2"))) {
            bully.prints("p1 sends ELECTION");

            ring.prints("p1 sends messages that this process cannot read")
                    .stop()
                    .assertSays(ExitCode.UNREACHABLE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully-coordinator-collapses", "ring-process-five-starts"})
    void followsALeaderThatReturnsAlthoughNobodyProbes(String name) throws IOException {
        Addresses.write(directory, "p1", "p2", "p3");
        try (Running group = start("p1,p2", name + " --nodes 3 --as-planned").prints("p2 is the new coordinator");
                Program returning = Program.dsim(directory, only("p3", name + " --nodes 3"))) {
            returning.prints("p3 is the new coordinator");

            group.prints("learns that p3 leads").stop().assertSays(ExitCode.OK);
        }
        assertReplays();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "udp"})
    void letsTheFirstNodeOfChordJoinTheLivingRing(String transport) throws Exception {
        Addresses.write(directory, "n1", "n2", "n3");
        String chord = "chord-lab --nodes 3 --stabilise-every 100ms..200ms --answer-within 2s --transport " + transport;
        try (Running group = start("n2,n3", chord)) {
            try (Program founder = Program.dsim(directory, only("n1", chord))) {
                group.records(
                        recording(),
                        "node\": \"n2[^\\n]*receives [^\\n]*Notify",
                        "node\": \"n3[^\\n]*receives [^\\n]*Notify");
                founder.kill();
                founder.exitCode();
            }
            try (Running again = Shell.in(directory).start(only("n1", chord))) {
                String firstLinks = again.prints("successors")
                        .stop()
                        .out()
                        .lines()
                        .filter(line -> line.contains("successors"))
                        .findFirst()
                        .orElseThrow();

                assertTrue(firstLinks.matches(".*successors.*n[23].*"), firstLinks);
            }
        }
        assertReplays();
    }
}
