package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dsim.scenarios.cli.console.ExitCode;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// On a network without loss, the scenario's plan says what each election belongs to.
class ElectionCausesTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bully | faults: [{at: 5s, crash: leader, for: 10s}] | start, crash, restart
        ring  | faults: [{at: 5s, crash: leader, for: 10s}] | crash, restart
        bully | faults: [{at: 5s, crash: p1, for: 1s}]      | start, restart
        bully | faults: [{at: 5s, pause: leader, for: 10s}] | start, pause, resumption
        bully | faults: [{at: 5s, partition: {of: p, into: 2}}] | start, partition
        bully | faults: [{at: 5s, for: 9s, partition: {of: p, into: 2}}] | start, partition, healing
        bully | workload: [{at: 5s, do: elect, node: p2}]   | start, request
        ring  | workload: [{at: 5s, do: elect, node: p2}]   | request
        """)
    void namesTheCauseOfEachElection(String algorithm, String plan, String causes) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "stop: {at: 25s}\nnodes: {p: {run: " + algorithm + ", count: 4, params: {probe-every: 1s}}}\n" + plan);

        JsonNode run = new ObjectMapper()
                .readTree(Shell.in(directory).run("run", "s.yaml", "--json").out());

        assertEquals(causes, String.join(", ", run.get("elections").findValuesAsString("cause")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {at: 5s, partition: {blocks: [[p1, p2, p3], [p4]]}} | partition
        {at: 5s, cut: {from: p4, to: p1}}                   | partition
        {at: 5s, slow: {from: p4, to: p1, by: 3s}}          | false alarm
        {at: 2s, for: 1ms, cut: {from: p4, to: p1}}, {at: 5s, slow: {from: p4, to: p1, by: 3s}} | false alarm
        {at: 2s, cut: {from: p2, to: p3}}, {at: 5s, slow: {from: p4, to: p1, by: 3s}}           | false alarm
        """)
    void namesTheSameCauseOverBothTransports(String faults, String cause) throws IOException {
        for (String transport : List.of("datagram", "stream")) {
            Files.writeString(
                    directory.resolve("s.yaml"),
                    "stop: {at: 12s}\nnodes: {p: {run: bully, count: 4, params: {transport: " + transport
                            + "}}}\nfaults: [" + faults + "]");

            assertEquals(cause, elections("s.yaml").get(1).get("cause").asString(), transport);
        }
    }

    @Test
    @Tag("proof")
    void neverCallsTheReplacementOfACrashedLeaderAFalseAlarm() {
        for (int student = 4100950; student < 4100970; student++) {
            JsonNode elections = elections(
                    "bully-leader-crash --set network.loss=10% --set faults[0].crash=p7 --seed su:" + student);

            JsonNode replacement = elections
                    .valueStream()
                    .filter(election -> !election.get("leader").toString().contains("p7"))
                    .findFirst()
                    .orElseThrow();
            assertNotEquals("false alarm", replacement.get("cause").asString(), "su:" + student);
        }
    }

    /// The election that p4's restart begins also replaces p7.
    @Test
    void countsAnElectionUnderAllItsCauses() {
        answer("bully-leader-crash --seed 917 --crash p4@1ms+5s --loss 5%")
                .assertSays(ExitCode.OK, "62 after p4's restart and after p7's crash", "6 after p7's restart");
    }

    @ParameterizedTest
    @CsvSource({"p6@12s, p6, p5", "p3@12s, p3, p6", "p7@30s, p7, p6"})
    void saysWhoLeadsAfterTheUsersCrash(String crash, String crashed, String leader) {
        answer("bully-leader-crash --loss 0% --crash " + crash)
                .assertSays(ExitCode.OK, "after the crash of " + crashed + ", " + leader + " leads.");
    }

    /// Until then, three false alarms cost 38, 15 and 31 messages.
    @Test
    void addsUpTheFalseAlarmsAmongFewElections() {
        answer("bully-leader-crash --seed 917 --crash p4@1ms+5s --loss 5% --until 28s")
                .assertSays(ExitCode.OK, "6 elections", "84 after false alarms");
    }

    @Test
    void saysThatTheWinnerHadToRepeatItsElection() {
        answer("bully-coordinator-collapses --seed 939 --crash p6@2010ms --loss 5%")
                .assertSays(ExitCode.OK, "Repeated elections cost 65 messages", "p9 wins 3 times");
    }

    /// TCP delivers some messages from the time of the partition only after the nodes have agreed again.
    @Test
    @Tag("proof")
    void knowsTheCauseOfEachElectionAfterAPartition() {
        for (int seed = 1; seed <= 70; seed++) {
            String arguments = "gcd-birthday-election --seed " + seed + " --partition student" + (1 + seed % 3)
                    + ",student4@" + seed * 450 % 9070 + "ms+" + (3 + seed % 8) + "s";

            List<String> causes = elections(arguments).findValuesAsString("cause");

            assertFalse(causes.isEmpty() || causes.contains("unknown"), arguments + ": " + causes);
        }
    }

    private Shell.Said answer(String arguments) {
        return Shell.in(directory).run(("run --brief " + arguments).split(" ", -1));
    }

    private JsonNode elections(String arguments) {
        return new ObjectMapper()
                .readTree(Shell.in(directory)
                        .run(("run --json " + arguments).split(" ", -1))
                        .out())
                .get("elections");
    }
}
