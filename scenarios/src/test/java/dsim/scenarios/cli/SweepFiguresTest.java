package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// What a user needs to turn a sweep into a figure: any number of a run, and a control to compare with.
class SweepFiguresTest {

    @TempDir
    private Path directory;

    private Shell.Said sweep(String yaml, String options) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "stop: {at: 9s}\nnodes: {p: {run: bully, count: 4}}\nexpect: [{finally: leader-agreed}]\n" + yaml);
        return Shell.in(directory).run(("sweep s.yaml --seeds 1..2 " + options).split(" ", -1));
    }

    private JsonNode json(String yaml, String options) throws IOException {
        return new ObjectMapper().readTree(sweep(yaml, options + "--json").out());
    }

    @Test
    void reportsEachNumberOfItsRuns() throws IOException {
        JsonNode all = json("", "").get("statistics");

        JsonNode named = json("measure: " + all.findValuesAsString("metric"), "");

        for (JsonNode row : all) {
            assertEquals(
                    row.get("mean").asDouble(),
                    named.at("/points/0")
                            .get(row.get("metric").asString())
                            .get("mean")
                            .asDouble(),
                    row.toString());
        }
        assertTrue(named.get("answer").toString().contains("election.messages.OK"), "is left out of the short answer");
    }

    @Test
    void refusesAPartThatNoRunHas() throws IOException {
        Shell.Said said = sweep("measure: [election.count.agred]", "--brief");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.err().contains("agreed"), said.err());
    }

    @ParameterizedTest
    @CsvSource({
        "election.count.agred, 0%, 2",
        "election.count.agreed, 0%, 0",
        "dropped.by-reason.loss, 0%, 0",
        "election.first.millis, 100%, 1"
    })
    void refusesAMisspeltPartInASingleRun(String part, String loss, int exitCode) throws IOException {
        sweep("network: {loss: " + loss + "}\nmeasure: [" + part + "]", "--brief");

        assertEquals(exitCode, Shell.in(directory).run("run", "s.yaml").exitCode());
    }

    @Test
    void reportsTheTotalsOfItsRuns() throws IOException {
        JsonNode plain = json("", "").get("results");

        JsonNode named = json("measure: [events, virtual-time, rules.unmatched, files.unhashed]", "");

        assertEquals(plain, named.get("results"));
        assertEquals(
                (plain.at("/0/events").asDouble() + plain.at("/1/events").asDouble()) / 2,
                named.at("/points/0/events/mean").asDouble());
        assertEquals(9, named.at("/points/0/virtual-time/mean").asDouble());
        assertEquals(0, named.at("/points/0/rules.unmatched/mean").asDouble(-1));
        assertEquals(0, named.at("/points/0/files.unhashed/mean").asDouble(-1));
    }

    @Test
    void plotsTimesInDifferentUnits() throws IOException {
        sweep("", "--vary stop.at=500ms,2s --html page.html");

        assertTrue(Files.readString(directory.resolve("page.html")).contains("length of the run [ms]"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"3s,9s,6s | true | false", "6s,3s,9s | false | true", "3s,6s,9s | false | false"})
    void namesAnExtremeBetweenTheEnds(String times, boolean isHighest, boolean isLowest) throws IOException {
        String answer = json("measure: [virtual-time]", "--vary stop.at=" + times + " ")
                .get("answer")
                .toString();

        assertEquals(isHighest, answer.contains("highest"), answer);
        assertEquals(isLowest, answer.contains("lowest"), answer);
    }

    @Test
    void excusesNoIdleFaultThatOnlyTheControlHas() throws IOException {
        JsonNode report = json("""
            faults: []
            sweep:
              vary:
                faults:
                  - [{at: 1s, crash: {share: 0%, of: p}}, {at: 2s, restart: p1}]
                  - [{at: 1s, crash: {share: 50%, of: p}}]
            """, "");

        assertEquals("vacuous", report.get("verdict").asString());
    }

    @Test
    void describesNoTrendBetweenEqualMeans() throws IOException {
        assertFalse(json("measure: [election.count]", "--vary stop.at=5s,9s ")
                .path("answer")
                .toString()
                .contains("goes from"));
        assertTrue(json("measure: [messages.sent]", "--vary stop.at=5s,9s ")
                .path("answer")
                .toString()
                .contains("goes from"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {at: 1s, crash: {share: 1%, of: p}}                                  | crash.share=0%,50%     | pass
        {at: 1s, crash: {share: 1%, of: p}}, {at: 2s, restart: last-crashed} | crash.share=0%,50%     | pass
        {at: 1s, duplicate: {from: p, to: p, p: 1%}}                         | duplicate.p=0%,50%     | pass
        {at: 1s, for: 3s, loss: {from: p, to: p, p: 1%}}                     | loss.p=0%,100%         | pass
        {at: 1s, crash: {share: 1%, of: p}}                                  | crash.share=0%,1%,50%  | vacuous
        {at: 1s, crash: {share: 0%, of: p}}                                  | at=1s,2s               | vacuous
        {at: 1s, crash: {share: 1%, of: p4}}, {at: 8s, crash: leader}        | crash.share=0%,100%    | fail
        """)
    void letsOnlyAControlBeVacuous(String faults, String varied, String verdict) throws IOException {
        assertEquals(
                verdict,
                json("faults: [" + faults + "]", "--vary faults[0]." + varied + " ")
                        .get("verdict")
                        .asString());
    }
}
