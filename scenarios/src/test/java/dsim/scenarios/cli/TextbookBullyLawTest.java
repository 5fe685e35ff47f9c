package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Joiner;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.Sample;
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
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The coordinator of n processes crashes, and a survivor with d processes above it starts. The best survivor then wins
/// for d² + n − 1 messages.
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
    @MethodSource("largerSizes")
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
        return ids.get(ids.getFirst().equals(ranking.getFirst()) ? 1 : 0);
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

    static List<Integer> largerSizes() {
        return Sample.BEFORE_RELEASE.every(4, List.of(4, 5, 6, 7, 8, 9, 10));
    }

    /// The first four sizes meet every time of a crash.
    static IntStream sizes() {
        return IntStream.rangeClosed(3, Sample.BEFORE_RELEASE.of(10, 6));
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("sizes")
    void takesEveryCrashBeforeTheElection(int n) {
        // Each size takes a crash for good, and one of the outages.
        List<String> forGood = List.of("500ms", "1s", "1999ms");
        List<String> outages = List.of("100ms+200ms", "500ms+500ms", "500ms+1s", "1s+10s");

        assertLawOfCrashes(n, List.of(forGood.get(n % forGood.size()), outages.get(n % outages.size())));
    }

    private void assertLawOfCrashes(int n, List<String> times) {
        List<Integer> numbers = IntStream.rangeClosed(1, n).boxed().toList();
        List<Integer> ids =
                new Random(n).ints(0, 100).distinct().limit(n).boxed().toList();
        for (String order : List.of("largest", "smallest")) {
            for (String time : times) {
                assertEachCrash("--order " + order + " --nodes " + n, bestFirst(numbers, order), time);
                assertEachCrash("--order " + order + " --ids " + Joiner.on(',').join(ids), bestFirst(ids, order), time);
            }
        }
    }

    private void assertEachCrash(String options, List<Integer> ranking, String time) {
        boolean returns = time.contains("+");
        // After an outage that ends before 1 s, the lab crashes the coordinator again.
        boolean coordinatorReturns = returns && !time.equals("100ms+200ms");
        for (String target : List.of("leader", "p" + ranking.getFirst())) {
            assertCrash(options + " --crash " + target + "@" + time, ranking, coordinatorReturns ? 0 : 1, !returns);
        }
        if (ranking.size() > 3 || returns) { // otherwise, a lone survivor has nobody to agree with
            for (int rank = 1; rank < ranking.size(); rank++) {
                String crash = " --crash " + ranking.get(rank) + "@" + time;
                assertCrash(options + crash, ranking, rank == 1 && !returns ? 2 : 1, false);
            }
        }
    }

    private void assertCrash(String options, List<Integer> ranking, int rankOfWinner, boolean isTextbooks) {
        JsonNode run = json("run " + LAB + options);

        assertThat(run.get("elections").findValuesAsString("leader"))
                .as(options)
                .endsWith("p" + ranking.get(rankOfWinner));
        if (isTextbooks) {
            int d = ranking.indexOf(
                    Integer.valueOf(run.at("/elections/0/node").asString().substring(1)));
            assertThat(run.at("/metrics/election.messages/value").asInt())
                    .as(options)
                    .isEqualTo(d * d + ranking.size() - 1);
        }
    }

    /// Each running process from the starter on asks all higher ones, the running ones answer, and n − 1 hear the
    /// result.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --order smallest --crash p1@500ms                          | p5 | 25
        --ids 0,1,2,3,4,5,6,7 --starter 4 --crash 7@500ms          | p4 | 16
        --ids 1,2,3,4,5,6,7,8 --starter 5 --crash p8@1s+10s        | p5 | 23
        --nodes 5 --crash p5@1s+10s                                | p1 | 24
        --set workload[0].node=p8 --crash leader@500ms             | p8 | 13
        --crash leader@1500ms --crash p3@5s --answer-within 500ms  | p5 | 34
        --crash p5@500ms                                           | p1 | 77
        --crash p1,p5,p10@500ms                                    | p2 | 61
        """)
    @Tag("proof")
    void takesTheUsersCrash(String options, String starter, int messages) {
        JsonNode run = json("run " + LAB + options);

        assertThat(run.at("/elections/0/node").asString()).isEqualTo(starter);
        assertThat(run.at("/metrics/election.messages/value").asInt()).isEqualTo(messages);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --starter 5 --crash p5@500ms                   | fail
        --set workload[0].node=p3 --crash p3@500ms     | fail
        --crash p10@2s                                 | vacuous
        --set faults[0].at=1500ms --crash p10@500ms    | vacuous
        """)
    void keepsTheUsersOwnChoice(String options, String verdict) {
        Shell.Said said = Shell.in(directory).run(("run " + LAB + options + " --json").split(" ", -1));

        assertThat(JsonMapper.shared().readTree(said.out()).get("verdict").asString())
                .isEqualTo(verdict);
    }

    /// The digests are from 0.18.0, in which these runs pass.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --crash p5@500ms --crash p3@495ms+500ms                                    | 32277246d06d994365b230bdb49410d2
        --crash leader@1500ms --crash p3@1s+100ms --answer-within 100ms            | 6b08b18c9155ca210fd66571f330ad94
        --crash p9,p10@1500ms                                                      | 5d9883c8840a7d189b16a9eef90ec638
        --crash p10@100ms+200ms                                                    | 53f2832e0b0a83b3b51ae3c08f90b39c
        --crash p5@500ms+10s                                                       | 30862244cd4d6516b716cab49eac62e4
        --crash p5@500ms --crash p3@3s+1s                                          | 3ad05ac041659858d166e9694e0a7927
        --set faults[0].may-be-idle=true --crash p10@500ms                         | e6f0fbefdb1ce6db9551662d97c1dcc5
        --probe-every 100ms --answer-within 200ms --until 9s --crash leader@1900ms | d3e0ca06b0d3f3f38fe1a61b7c265356
        --probe-every 1s --until 9s --crash p5@500ms                               | 6473574449a12dd64048ac04dfb8e941
        """)
    void keepsRunsThatNeedNoHelp(String options, String digest) {
        assertThat(json("run " + LAB + options).get("digest").asString()).isEqualTo(digest);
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

    /// If all seven nodes elect at the start, p5's election is only a small part of the mean.
    @ParameterizedTest
    @CsvSource({"highest, 1, true", "none, 2, false"})
    void aSweepNamesTheStarterOnlyOfASingleElection(String initialLeader, int elections, boolean isNamed) {
        JsonNode sweep = json("sweep " + LAB + "--nodes 7 --seeds 1..2 --initial-leader " + initialLeader);

        assertThat(sweep.at("/points/0/election.count/mean").asInt()).isEqualTo(elections);
        assertThat(sweep.get("answer").toString().contains("p5")).isEqualTo(isNamed);
    }

    private JsonNode json(String command) {
        Shell.Said said = Shell.in(directory).run((command + " --json").split(" ", -1));
        said.assertSays(ExitCode.OK);
        return JsonMapper.shared().readTree(said.out());
    }
}
