package dsim.scenarios.program.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.program.process.Transcripts;
import dsim.testkit.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The law that adding a true `watch` rule never turns a right verdict into a wrong one. The generator knows who leads,
/// because it writes the lines of all nodes. A vacuous verdict is neither right nor wrong.
class TrueRulesTest {
    private static final int NODES = 4;
    private static final List<String> CHECKS = List.of("finally: leader-agreed", "always: at-most-one-leader");

    /// The ids of p1 to p4, and the argument from which a program learns its id.
    enum Ids {
        NUMBERS("{n}", "1", "2", "3", "4"),
        NUMBERS_WITHOUT_ARGUMENT("", "1", "2", "3", "4"),
        FROM_ZERO("{n-1}", "0", "1", "2", "3"),
        COMPUTED_FROM_ZERO("{n}", "0", "1", "2", "3"),
        REVERSED("{n}", "4", "3", "2", "1"),
        PORTS("{n}", "6001", "6002", "6003", "6004"),
        ADDRESSES("", "localhost:6001", "localhost:6002", "localhost:6003", "localhost:6004"),
        BIRTHDAYS("{n}", "19990412", "20011130", "19980207", "20000615");

        private final String argument;
        private final String ids;

        Ids(String argument, String... ids) {
            this.argument = argument;
            this.ids = String.join(" ", ids);
        }

        String of(int node) {
            return ids.split(" ", -1)[node];
        }
    }

    /// The rules that may be added to `leader: $1`.
    private enum Rule {
        SELF("{line: I won, leader: self}"),
        ID("{line: 'I am (.+)', id: $1}");

        private final String text;

        Rule(String text) {
            this.text = text;
        }
    }

    /// The lines that a winner prints.
    private enum Victory {
        ONLY_CLAIM,
        CLAIM_AND_ID_AT_ONCE,
        CLAIM_AND_LATER_ID,
        /// The first winner prints its claim, and its successors only their ids.
        CLAIM_AT_FIRST
    }

    /// The fault that hits the first leader at 5 s, and whether the checks hold afterwards.
    private enum Story {
        NOTHING("", true, true),
        REPLACED("{at: 5s, crash: LEADER}", true, true),
        /// No fault is needed: the others overlook the first leader from the start, and elect the second.
        OVERLOOKED("", false, false),
        NEVER_MISSED("{at: 5s, crash: LEADER}", false, true),
        SUCCESSOR_TELLS_NOBODY("{at: 5s, crash: LEADER}", false, true),
        RETURNS("{at: 5s, for: 5s, crash: LEADER}", true, true),
        RETURNS_AND_TELLS_NOBODY("{at: 5s, for: 5s, crash: LEADER}", false, false),
        CUT_OFF("{at: 5s, partition: [LEADER, all], may-be-idle: true}", false, false),
        CUT_HEALS("{at: 5s, for: 5s, partition: [LEADER, all], may-be-idle: true}", true, false);

        private final String fault;
        private final boolean endsAgreed;
        private final boolean hasAtMostOneLeader;

        Story(String fault, boolean endsAgreed, boolean hasAtMostOneLeader) {
            this.fault = fault;
            this.endsAgreed = endsAgreed;
            this.hasAtMostOneLeader = hasAtMostOneLeader;
        }

        boolean holds(String check) {
            return check.equals(CHECKS.getFirst()) ? endsAgreed : hasAtMostOneLeader;
        }
    }

    /// The lines of one generated run. The first election is at 2 s.
    private static final class Election {
        private final Ids ids;
        private final Victory victory;
        private final Story story;
        private final Random random;
        private final List<Integer> byRank;
        private final List<List<String>> steps = new ArrayList<>();

        Election(Ids ids, Victory victory, Story story, long seed) {
            this.ids = ids;
            this.victory = victory;
            this.story = story;
            random = new Random(seed);
            byRank = IntStream.range(0, NODES)
                    .boxed()
                    .sorted(Comparator.comparing(ids::of).reversed())
                    .toList();
            IntStream.range(0, NODES).forEach(node -> steps.add(new ArrayList<>(List.of("I am " + ids.of(node)))));
            List<Integer> others = byRank.subList(1, NODES);
            elect(2, story == Story.OVERLOOKED ? byRank.subList(0, 1) : byRank);
            switch (story) {
                case NOTHING, NEVER_MISSED -> {}
                case REPLACED, CUT_OFF, OVERLOOKED -> elect(7, others);
                case SUCCESSOR_TELLS_NOBODY -> elect(7, others.subList(0, 1));
                case RETURNS, CUT_HEALS, RETURNS_AND_TELLS_NOBODY -> {
                    elect(7, others);
                    elect(12, story == Story.RETURNS_AND_TELLS_NOBODY ? byRank.subList(0, 1) : byRank);
                }
            }
        }

        /// The first node wins, and the others learn it within half a second.
        private void elect(int second, List<Integer> nodes) {
            String announcement = "Leader is " + ids.of(nodes.getFirst());
            steps.get(nodes.getFirst())
                    .add("@ " + second + " & "
                            + switch (victory) {
                                case ONLY_CLAIM -> "I won";
                                case CLAIM_AND_ID_AT_ONCE -> "I won & " + announcement;
                                case CLAIM_AND_LATER_ID -> "I won & " + soonAfter(second) + announcement;
                                case CLAIM_AT_FIRST -> second == 2 ? "I won" : announcement;
                            });
            nodes.stream().skip(1).forEach(node -> steps.get(node).add(soonAfter(second) + announcement));
        }

        private String soonAfter(int second) {
            return "@ " + (second + random.nextInt(1, 50) / 100.0) + " & ";
        }

        /// Whether dsim can place each id: as an address, or as a number that the first election confirms.
        boolean isPlaced() {
            boolean isNumber = ids == Ids.NUMBERS || ids == Ids.FROM_ZERO;
            return ids == Ids.PORTS || ids == Ids.ADDRESSES || (isNumber && story != Story.OVERLOOKED);
        }

        /// If the ids are other nodes' numbers, one correct election prints the same lines as [Story#OVERLOOKED].
        Status verdictIfCorrect() {
            boolean hasOthersNumbers = ids == Ids.COMPUTED_FROM_ZERO || ids == Ids.REVERSED;
            return hasOthersNumbers && story != Story.REPLACED && story != Story.RETURNS ? Status.VACUOUS : Status.PASS;
        }

        String transcript() {
            return steps.stream().map(ofNode -> String.join(" & ", ofNode)).collect(Collectors.joining(" / "));
        }

        String scenario(Set<Rule> rules, String check) {
            return """
                stop: {at: 20s}
                nodes: {p: {python: 'p.py %s', count: %d, handover: 1s, watch: [%s{line: 'Leader is (.+)', leader: $1}]}}
                faults: [%s]
                expect: [{%s}]
                """.formatted(
                            ids.argument,
                            NODES,
                            rules.stream().map(rule -> rule.text + ", ").collect(Collectors.joining()),
                            story.fault.replace("LEADER", "p" + (byRank.getFirst() + 1)),
                            check);
        }
    }

    private final Transcripts transcripts;

    TrueRulesTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    @ParameterizedTest
    @EnumSource
    void aTrueRuleSpoilsNoVerdictInASample(Ids ids) throws IOException {
        assertLaw(new Election(ids, Victory.CLAIM_AND_LATER_ID, Story.RETURNS, 0));
        assertLaw(new Election(ids, Victory.CLAIM_AT_FIRST, Story.CUT_OFF, 0));
        assertLaw(new Election(ids, Victory.CLAIM_AT_FIRST, Story.OVERLOOKED, 0));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("proof")
    void aTrueRuleSpoilsNoVerdict(Ids ids) throws IOException {
        List<Election> elections = new ArrayList<>();
        for (Story story : Story.values()) {
            for (Victory victory : Victory.values()) {
                elections.add(new Election(ids, victory, story, elections.size() + 1));
            }
        }
        for (Election election : Sample.BEFORE_RELEASE.every(3, elections)) {
            assertLaw(election);
        }
    }

    /// Counts the verdicts of 576 runs without a rule for `id`. They are wrong only if a winner never says that it
    /// leads.
    @Test
    @Tag("release")
    void fewVerdictsAreWrongWithoutARuleForTheId() throws IOException {
        List<String> wrong = new ArrayList<>();
        int vacuous = 0;
        for (Ids ids : Ids.values()) {
            long seed = 0;
            for (Story story : Story.values()) {
                for (Victory victory : Victory.values()) {
                    Election election = new Election(ids, victory, story, ++seed);
                    for (String check : CHECKS) {
                        Status verdict = verdict(election, EnumSet.of(Rule.SELF), check);
                        if (verdict == Status.VACUOUS) {
                            vacuous++;
                        } else if ((verdict == Status.PASS) != story.holds(check)) {
                            wrong.add(ids + " " + story + " " + victory + " " + check + " " + verdict);
                        }
                    }
                }
            }
        }

        assertThat(wrong).hasSizeLessThanOrEqualTo(4).allMatch(each -> each.contains("CLAIM_AT_FIRST"));
        assertThat(vacuous).isLessThanOrEqualTo(116);
    }

    private Status verdict(Election election, Set<Rule> rules, String check) throws IOException {
        Verdict verdict = transcripts
                .run(election.transcript(), election.scenario(rules, check))
                .verdicts()
                .getFirst();
        return verdict.isVacuous() ? Status.VACUOUS : verdict.holds() ? Status.PASS : Status.FAIL;
    }

    private void assertLaw(Election election) throws IOException {
        for (String check : CHECKS) {
            boolean holds = election.story.holds(check);
            Status right = holds ? Status.PASS : Status.FAIL;
            Status wrong = holds ? Status.FAIL : Status.PASS;
            Map<Set<Rule>, Status> verdicts = new LinkedHashMap<>();
            for (Set<Rule> rules : Sets.powerSet(EnumSet.allOf(Rule.class))) {
                verdicts.put(rules, verdict(election, rules, check));
            }
            String context = "%s, %s, %s: %s in %s"
                    .formatted(election.story, election.victory, check, verdicts, election.transcript());

            assertThat(verdicts).as(context).containsEntry(EnumSet.allOf(Rule.class), right);
            for (Set<Rule> fewer : verdicts.keySet()) {
                if (verdicts.get(fewer) == right) {
                    assertThat(Maps.filterKeys(verdicts, more -> more.containsAll(fewer)))
                            .as(context)
                            .doesNotContainValue(wrong);
                }
            }
            if (election.victory == Victory.ONLY_CLAIM && election.story.endsAgreed && holds) {
                assertThat(verdicts).as(context).containsEntry(EnumSet.of(Rule.SELF), election.verdictIfCorrect());
            }
            if (election.ids == Ids.BIRTHDAYS && election.victory != Victory.CLAIM_AT_FIRST && holds) {
                assertThat(verdicts).as(context).containsEntry(EnumSet.of(Rule.SELF), Status.PASS);
            }
            if (election.isPlaced()) {
                assertThat(verdicts).as(context).containsEntry(EnumSet.of(Rule.SELF), right);
            }
        }
    }
}
