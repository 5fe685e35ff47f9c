package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import dsim.document.Column;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Listing;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.random.Seed;
import dsim.reports.stats.Proportion;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.study.SeedList;
import dsim.scenarios.yaml.FlowText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The report of a hunt. */
public final class HuntReport {

    private static final double PERCENT = 100;

    private final Hunt.Result result;
    private final List<Section> sections = new ArrayList<>();
    private final List<Command> next = new ArrayList<>();

    public HuntReport(Hunt.Result result) {
        this.result = result;
    }

    /**
     * Adds a scenario that fails.
     *
     * @param file where it is written
     * @param neighbour the file with the scenario that passes without the last fault
     */
    public HuntReport smallest(Shrinker.Failing smallest, String file, Optional<String> neighbour) {
        Failure failure = smallest.failure();
        sections.add(Facts.of(
                "failure",
                "Failure",
                Facts.fact("check", failure.check()),
                new Facts.Fact("at", "at", new Value.Time(failure.atNanos())),
                Facts.fact("observed", failure.explanation())));
        sections.add(new Listing(
                "smallest",
                "Smallest failing scenario: " + file,
                smallest.draft().text().lines().collect(ImmutableList.toImmutableList())));
        neighbour.ifPresent(passing -> sections.add(new Paragraphs(
                "neighbour",
                "Passing neighbour: " + passing,
                ImmutableList.of("It passes without its last fault, "
                        + FlowText.of(smallest.draft()
                                .list("faults")
                                .get(smallest.draft().list("faults").size() - 1))
                        + "."))));
        sections.add(new Listing(
                "events",
                "Events that led to the failure (> sends, < receives, x> lost)",
                EventColumns.of(smallest.result(), failure)));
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
        return this;
    }

    private static ImmutableList<String> test(Shrinker.Failing smallest, String file) {
        Seed seed = smallest.result().scenario().seed();
        String literal = seed.value() == (int) seed.value() ? seed.toString() : seed.value() + "L";
        return ImmutableList.of(
                "@SimTest(scenario = \"" + file + "\", pinned = {" + literal + "})",
                "void seed" + seed + "Passes(RunResult result) {}");
    }

    /** Adds a command to run next. */
    public HuntReport next(Command command) {
        next.add(command);
        return this;
    }

    /**
     * The report.
     *
     * @param isInterrupted whether the search or the shrinking ended early
     */
    public Document document(boolean isInterrupted) {
        ImmutableList.Builder<Section> all = ImmutableList.builder();
        all.add(new Facts(
                "",
                "",
                ImmutableList.of(
                        new Facts.Fact("scenario", "", result.hunt().scenario().name()),
                        new Facts.Fact("seeds", "", result.runs()),
                        new Facts.Fact("failed", "", result.failures().size()),
                        new Facts.Fact("vacuous", "", result.vacuous()))));
        if (result.requests().values().stream().anyMatch(count -> count > 0)) {
            all.add(new Facts(
                    "requests",
                    "Client requests of all runs",
                    result.requests().entrySet().stream()
                            .map(count -> Facts.fact(count.getKey().toString(), count.getValue()))
                            .collect(ImmutableList.toImmutableList())));
        }
        if (!result.failures().isEmpty()) {
            all.add(failures());
        }
        if (result.hunt().scenario().claims().isEmpty()) {
            all.add(new Paragraphs(
                    "warnings",
                    "Warnings",
                    ImmutableList.of("the scenario has no checks: only a node that throws an exception can fail")));
        }
        if (result.vacuous() > 0) {
            all.add(new Paragraphs(
                    "notes",
                    "Notes",
                    ImmutableList.of(Numbers.counted(result.vacuous(), "run")
                            + " passed, but a planned fault or all random ones had no effect"
                            + (result.hunt().scenario().hasPrograms() ? ", or a watch rule matched no line" : ""))));
        }
        return Document.of(
                        "Hunt in " + result.hunt().scenario().name(),
                        result.failures().isEmpty() ? Status.PASS : Status.FAIL,
                        summary(isInterrupted) + (isInterrupted ? "; interrupted before the end" : ""),
                        all.addAll(sections).build())
                .withNext(next);
    }

    /**
     * Such as {@code 10,000 seeds (1..10000): 9,996 passed, 4 failed (0.04 %, 95 % CI 0.01 to 0.10 %), first: seed 1873}. After an
     * interruption, the seeds that were run may have gaps.
     */
    private String summary(boolean isInterrupted) {
        long failed = result.failures().size();
        if (result.runs() == 0) {
            return "no seed was run";
        }
        String seeds = Numbers.counted(result.runs(), "seed")
                + (isInterrupted ? ": " : " (" + SeedList.range(result.hunt().firstSeed(), result.runs()) + "): ");
        Proportion rate = new Proportion(failed, result.runs());
        if (failed == 0) {
            return seeds + "all passed, failure rate below " + percent(rate.upperBound()) + " % (95 %)";
        }
        String passed =
                seeds + Numbers.grouped(result.runs() - failed) + " passed, " + Numbers.grouped(failed) + " failed";
        String interval = result.hunt().isSearch()
                ? ""
                : " (" + percent(rate.share()) + " %, 95 % CI " + percent(rate.low()) + " to " + percent(rate.high())
                        + " %)";
        return passed + interval + ", first: seed " + result.firstFailing().orElseThrow();
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.2f", share * PERCENT);
    }

    /** Failures by check and role. */
    private Table failures() {
        record Kind(String check, String role) {}
        Map<Kind, List<Long>> kinds = new LinkedHashMap<>();
        result.failures()
                .forEach((index, failure) -> kinds.computeIfAbsent(
                                new Kind(failure.check(), failure.role()), any -> new ArrayList<>())
                        .add(index));
        Table.Builder table = Table.titled(
                "failures",
                "Failures",
                Column.words("check", "check"),
                Column.words("role", "node"),
                Column.numbers("seeds", "seeds", ""),
                Column.numbers("first", "first seed", ""));
        kinds.forEach((kind, seeds) -> table.row(
                kind.check(),
                kind.role().isEmpty() ? Value.NONE : Value.of(kind.role()),
                seeds.size(),
                RunReport.seed(result.hunt().seed(seeds.get(0)))));
        return table.build();
    }
}
