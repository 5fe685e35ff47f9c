package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Joiner;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The coordinator of n processes crashes, and a survivor with d processes above it starts. The best survivor then wins
 * for d² + n − 1 messages.
 */
class TextbookBullyLawTest {

    private static final String LAB = "bully-coordinator-collapses ";

    @TempDir
    private Path directory;

    @Test
    void holdsForThreeProcesses() {
        assertLaw(3);
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7, 8, 9, 10})
    void holdsForMoreProcesses(int n) {
        assertLaw(n);
    }

    private void assertLaw(int n) {
        List<Integer> numbers = IntStream.rangeClosed(1, n).boxed().toList();
        List<Integer> ids = new ArrayList<>(
                new Random(n).ints(0, 100).distinct().limit(n).boxed().toList());
        for (String order : List.of("largest", "smallest")) {
            String counted = "--order " + order + " --nodes " + n;
            List<Integer> ranking = bestFirst(numbers, order);
            assertElection(counted, ranking, ranking.indexOf(5) > 0 ? 5 : firstSurvivor(numbers, ranking));
            assertEachStarter(counted, ranking);

            ranking = bestFirst(ids, order);
            String listed = "--order " + order + " --ids ";
            for (int i = 0; i < n; i++) {
                Collections.rotate(ids, 1);
                assertElection(listed + Joiner.on(',').join(ids), ranking, firstSurvivor(ids, ranking));
            }
            assertEachStarter(listed + Joiner.on(',').join(ids), ranking);
        }
    }

    private static List<Integer> bestFirst(List<Integer> ids, String order) {
        return ids.stream()
                .sorted(order.equals("smallest") ? Integer::compare : Collections.reverseOrder())
                .toList();
    }

    private static int firstSurvivor(List<Integer> ids, List<Integer> ranking) {
        return ids.get(ids.get(0).equals(ranking.get(0)) ? 1 : 0);
    }

    private void assertEachStarter(String options, List<Integer> ranking) {
        ranking.stream().skip(1).forEach(id -> assertElection(options + " --starter " + id, ranking, id));
    }

    private void assertElection(String options, List<Integer> ranking, int starter) {
        JsonNode run = json("run " + LAB + options);

        int d = ranking.indexOf(starter);
        assertThat(run.get("elections").findValuesAsString("leader"))
                .as(options)
                .containsExactly("p" + ranking.get(1));
        assertThat(run.at("/metrics/election.messages/value").asInt())
                .as(options)
                .isEqualTo(d * d + ranking.size() - 1);
        assertThat(run.get("answer").toString()).as(options).contains("p" + starter + " starts");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bully-coordinator-collapses --ids 3,9,5,7 --crash 3@500ms                  | p5 | p7
        bully-coordinator-collapses --ids 9,3,5,7 --crash 3@500ms                  | p5 | p7
        bully-coordinator-collapses --order smallest --set faults[0].crash.last=p | p5 | p1
        ring --ids 9,3,5                                                           | p9 | p9
        """)
    void respectsTheUsersFaults(String arguments, String starter, String winner) {
        JsonNode election = json("run " + arguments).at("/elections/0");

        assertThat(election.get("node").asString()).isEqualTo(starter);
        assertThat(election.get("leader").asString()).isEqualTo(winner);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --order largest,smallest                 | 34 25         | false
        --order largest,smallest --ids 5,4,3,2,1 | 5 20          | true
        --nodes 4,5,6,7,8                        | 12 20 6 10 16 | true
        --nodes 4,6 --starter 1                  | 12 30         | false
        --starter 8,9                            | 13 10         | false
        """)
    void aSweepSaysIfDsimChangesTheStarter(String options, String messages, boolean advises) {
        JsonNode sweep = json("sweep " + LAB + options + " --seeds 1");

        List<Integer> means = sweep.get("points")
                .valueStream()
                .map(point -> point.at("/election.messages/mean").asInt())
                .toList();
        assertThat(Joiner.on(' ').join(means)).isEqualTo(messages);
        assertThat(sweep.get("answer").toString().contains("--starter")).isEqualTo(advises);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --sizes 4,8                  | 24 | p5 | true
        --sizes 4,8 --starter 1      | 72 | p1 | false
        --sizes 4,8 --order smallest | 24 | p5 | false
        """)
    void aStudyNamesTheStarter(String options, int messages, String starter, boolean advises) {
        JsonNode study = json("measure elections " + LAB + options + " --seeds 1..1");

        assertThat(study.at("/sizes/1/messages").asInt()).isEqualTo(messages);
        assertThat(study.get("answer").toString()).contains(starter);
        assertThat(study.get("answer").toString().contains("--starter")).isEqualTo(advises);
    }

    @Test
    void aSweepNamesNoStarterIfProbesMayStartTheElection() {
        JsonNode sweep = json("sweep " + LAB
                + "--nodes 4,6 --seeds 1 --set nodes.p.params.probe-every=100ms --set stop={\"at\":\"10s\"}");

        // An election that p5 starts alone would cost 6 messages.
        assertThat(sweep.at("/points/1/election.messages/mean").asInt()).isEqualTo(30);
        assertThat(sweep.get("answer").toString()).doesNotContain("starter");
    }

    private JsonNode json(String command) {
        Shell.Said said = Shell.in(directory).run((command + " --json").split(" ", -1));
        said.assertSays(ExitCode.OK);
        return JsonMapper.shared().readTree(said.out());
    }
}
