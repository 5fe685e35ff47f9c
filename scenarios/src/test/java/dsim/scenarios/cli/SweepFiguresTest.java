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

/** What a user needs to turn a sweep into a figure: any number of a run, and a control to compare with. */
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
