package dsim.scenarios.hunt.shrink;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Facts;
import dsim.document.Listing;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.document.WordList;
import dsim.fault.FaultSchedule;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.hunt.Failure;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.text.FaultText;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.yaml.FlowText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The part of a report that shows a failing scenario.
public final class FailureReport {

    private static final int EXPLANATION_MAX = 440;
    private static final int NAMES_MAX = 6;

    private FailureReport() {}

    /// The sections about a scenario that fails, as far as they are known without another run.
    ///
    /// @param file where it is written
    public static ImmutableList<Section> brief(ScenarioDraft draft, Failure failure, String file) {
        return ImmutableList.of(
                facts(failure), listing(draft, file), Answer.of(sentence(failure), "The scenario is in " + file + "."));
    }

    /// The failure as data. Readers get a sentence.
    private static Facts facts(Failure failure) {
        return Facts.of(
                "failure",
                "",
                new Facts.Fact("check", "", failure.check()),
                new Facts.Fact("at", "", new Value.Time(failure.atNanos())),
                new Facts.Fact("observed", "", failure.explanation()));
    }

    private static Listing listing(ScenarioDraft draft, String file) {
        return new Listing(
                "smallest",
                "Smallest failing scenario: " + file,
                draft.text().lines().collect(ImmutableList.toImmutableList()));
    }

    /// The failure in one sentence, which is short enough for a screen.
    public static String sentence(Failure failure) {
        return "The check '" + failure.check() + "' fails at " + RunText.time(failure.atNanos()) + ": "
                + Ascii.truncate(failure.explanation(), EXPLANATION_MAX, "...") + ".";
    }

    /// All sections about a scenario that fails, with a choice of its variations.
    ///
    /// @param file where the scenario is written
    /// @param neighbour the file with the scenario that passes without the last fault
    /// @param mayMatter chooses the variations that the short answer explains
    public static ImmutableList<Section> sections(
            ScenarioShrinker.Failing smallest,
            String file,
            Optional<String> neighbour,
            Predicate<Variation> mayMatter) {

        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        Failure failure = smallest.failure();
        sections.addAll(story(smallest).sections()).add(facts(failure));
        ImmutableList<String> variations = Variations.explained(smallest, _ -> true);
        if (!variations.isEmpty()) {
            sections.add(new Paragraphs("variations", "What varies in the failing scenario", variations));
        }
        sections.add(
                Answer.of(removal(smallest.removedNodes()), removalOfFaults(smallest, file)),
                new Answer(Variations.explained(smallest, mayMatter), ImmutableList.of()));
        sections.add(listing(smallest.draft(), file));
        neighbour.ifPresent(passing -> sections.add(new Paragraphs(
                "neighbour",
                "Passing neighbour: " + passing,
                ImmutableList.of("It passes without its last fault, "
                        + FlowText.of(smallest.draft().list("faults").getLast())
                        + "."))));
        sections.add(events(smallest));
        ImmutableList<String> assumptions = smallest.result().scenario().algorithms().stream()
                .flatMap(algorithm -> algorithm.assumptions().stream().map(each -> algorithm + " assumes: " + each))
                .collect(ImmutableList.toImmutableList());
        if (!assumptions.isEmpty()) {
            sections.add(new Paragraphs(
                    "assumptions",
                    "Where the scenario breaks an assumption, the failure is a limit of the algorithm and not a bug",
                    assumptions));
        }
        sections.add(new Listing("test", "As a test", test(smallest, file)));
        return sections.build();
    }

    private static FailureStory story(ScenarioShrinker.Failing smallest) {
        return smallest.result().story().orElseThrow();
    }

    private static String removal(List<String> nodes) {
        List<String> names = new ArrayList<>(nodes);
        if (names.size() > NAMES_MAX) {
            names.subList(NAMES_MAX - 1, names.size()).clear();
            names.add(Numbers.counted(nodes.size() - names.size(), "other node"));
        }
        return names.isEmpty() ? "" : "Shrinking has removed " + WordList.of(names) + ".";
    }

    /// Without this sentence, readers would think that the story is about their own scenario.
    private static String removalOfFaults(ScenarioShrinker.Failing smallest, String file) {
        List<FaultSchedule.Entry> removed = smallest.removedPlannedFaults();
        if (removed.isEmpty()) {
            return "";
        }
        FaultSchedule.Entry first = removed.getFirst();
        return "This is the run of the shrunk scenario " + file + ", which lacks the planned "
                + first.fault().kind() + " at "
                + FaultText.time(first.at())
                + (removed.size() > 1 ? " and " + Numbers.counted(removed.size() - 1, "other planned fault") : "")
                + ".";
    }

    /// The trail as lines, for the JSON field `events`. Readers see it as a table.
    private static Listing events(ScenarioShrinker.Failing smallest) {
        Table trail = story(smallest).table();
        return new Listing(
                "events",
                "",
                trail.rows().stream()
                        .map(row -> RunText.time(((Value.Time) row.get(0)).nanos()) + " "
                                + ((Value.Text) row.get(1)).text())
                        .collect(ImmutableList.toImmutableList()));
    }

    private static ImmutableList<String> test(ScenarioShrinker.Failing smallest, String file) {
        Seed seed = smallest.result().scenario().seed();
        String literal = seed.value() == (int) seed.value() ? seed.toString() : seed.value() + "L";
        return ImmutableList.of(
                "@SimTest(scenario = \"" + file + "\", pinned = {" + literal + "})",
                "void seed" + seed.toString().replace("-", "Minus") + "Passes(RunResult result) {}");
    }
}
