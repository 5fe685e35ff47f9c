package dsim.scenarios.hunt.explore;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Range;
import dsim.document.Answer;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Remarks;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.scenarios.hunt.explore.Deviation.Kind;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.seeds.SeedList;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The report of a search: its failure, or else what it has covered and what not.
public final class ExplorationReport {

    private final Exploration exploration;
    private final Scenario scenario;
    private final Bounds bounds;
    private final Search.Result result;
    private final Search.Level last;

    /// The highest bound whose runs have all passed; -1 if there is none.
    private final int complete;

    public ExplorationReport(Exploration exploration, Search.Result result) {
        this.exploration = exploration;
        this.scenario = exploration.written();
        this.bounds = exploration.bounds();
        this.result = result;
        this.last = result.levels().getLast();
        this.complete = last.deviations() - (result.isComplete() ? 0 : 1);
    }

    /// The report.
    ///
    /// @param failure the sections about the failing scenario, if there is one
    /// @param isInterrupted whether Ctrl-C has ended the search or the shrinking
    public Document document(List<Section> failure, boolean isInterrupted, Remarks remarks, List<Command> next) {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        sections.add(
                Facts.topLevel(
                        new Facts.Fact("scenario", "", scenario.name()),
                        new Facts.Fact("runs", "", total(Search.Level::runs)),
                        new Facts.Fact("complete-bound", "", complete < 0 ? Value.NONE : Value.of(complete))),
                levels(),
                bounds());
        if (result.found().isEmpty()) {
            sections.add(new Paragraphs("not-covered", "Not covered", notCovered()));
        }
        ImmutableList<String> notes = notes();
        if (!notes.isEmpty()) {
            sections.add(new Paragraphs("notes", "Notes", notes));
        }
        sections.add(
                result.found().isPresent()
                        ? Answer.of()
                        : Answer.of("The search does not cover " + notCovered().getFirst() + ", among other things.")
                                .showing(levels()));
        return new Document(
                "Exploration of " + scenario.name(),
                status(),
                remarks.qualified(status(), summary(isInterrupted)),
                ImmutableList.copyOf(Iterables.concat(failure, sections.build(), remarks.sections())),
                Optional.empty(),
                ImmutableList.copyOf(next));
    }

    private Status status() {
        if (result.found().isPresent()) {
            return Status.FAIL;
        }
        if (total(Search.Level::runs) > 0
                && total(Search.Level::undecided) + total(Search.Level::vacuous) == total(Search.Level::runs)) {
            return Status.VACUOUS;
        }
        return result.isComplete() ? Status.PASS : Status.INCONCLUSIVE;
    }

    private String summary(boolean isInterrupted) {
        long runs = total(Search.Level::runs);
        if (result.found().isPresent()) {
            return "run " + Numbers.grouped(runs) + " fails, with " + Numbers.counted(last.deviations(), "deviation")
                    + (isInterrupted ? "; interrupted before the end" : "");
        }
        String early = (isInterrupted ? "interrupted" : "time limit reached") + " in bound " + last.deviations() + "; ";
        return "no failure in " + Numbers.counted(runs, "run") + "; " + (result.isComplete() ? "" : early)
                + (complete < 0 ? "no bound" : "bound " + complete) + " is complete. This is not a proof";
    }

    private long total(ToLongFunction<Search.Level> count) {
        return result.levels().stream().mapToLong(count).sum();
    }

    private Table levels() {
        return Table.of("levels", "Runs", result.levels())
                .numbers("deviations", "deviations", Search.Level::deviations)
                .numbers("runs", "runs", Search.Level::runs)
                .numbers("undecided", "undecided", Search.Level::undecided)
                .numbers("vacuous", "vacuous", Search.Level::vacuous)
                .words("search", "search", level -> level.deviations() <= complete ? "complete" : "incomplete")
                .build();
    }

    private Facts bounds() {
        ImmutableList.Builder<Facts.Fact> facts = ImmutableList.builder();
        Duration end = bounds.window().high();
        facts.add(
                Facts.fact(
                        "seeds",
                        SeedList.range(result.seeds().getFirst(), result.seeds().size())),
                Facts.fact(
                        "window",
                        ValueTypes.text(bounds.window().low()) + " to "
                                + (end.equals(Bounds.ENDLESS) ? "the end" : ValueTypes.text(end))),
                Facts.fact(
                        "nodes",
                        hasAllNodes() ? "all" : joined(bounds.nodes().stream().map(Address::host))),
                Facts.fact(
                        "latency",
                        joined(exploration.links().latenciesNanos().stream().map(ExplorationReport::latency))));
        bounds.kinds().forEach(kind -> facts.add(Facts.fact(kind.toString(), meaning(kind))));
        facts.add(new Facts.Fact(
                "early-ends",
                "early ends",
                bounds.hasEarlyEnds() ? "of a delay after an input, of a crash after a missed message" : "none"));
        return new Facts("bounds", "Bounds", facts.build());
    }

    private String meaning(Kind kind) {
        String longest = ValueTypes.text(bounds.lasting().high()) + ", within the window";
        String durations = bounds.lasting().isOne()
                ? longest
                : ValueTypes.text(bounds.lasting().low()) + " or " + longest;
        return switch (kind) {
            case LATE -> "a message has the longest latency instead of the shortest";
            case SLOW -> "a message is delayed by " + longest;
            case LOSS -> "a message is lost; TCP sends it again";
            case CRASH -> "before or after an input, for " + durations;
            case PAUSE -> "before an input, for " + durations;
            case STOP -> "a crash after an input, without a restart";
        };
    }

    private ImmutableList<String> notCovered() {
        ImmutableList.Builder<String> lines = ImmutableList.builder();
        if (!result.isComplete()) {
            lines.add("the remaining runs with " + Numbers.counted(last.deviations(), "deviation")
                    + ", and those with more (a longer --for, or a shorter --window)");
        } else if (last.runs() > 0) {
            lines.add("runs with more than " + Numbers.counted(complete, "deviation") + " (--bound)");
        }
        if (!bounds.window()
                .equals(new Range<>(Duration.ZERO, scenario.stop().at().orElse(Bounds.ENDLESS)))) {
            lines.add("deviations outside the window (--window)");
        }
        Set<Kind> others = Sets.complementOf(bounds.kinds(), Kind.class);
        if (!others.isEmpty()) {
            lines.add("other kinds of deviations: " + joined(others.stream().map(Kind::toString)) + " (--faults)");
        }
        if (!hasAllNodes()) {
            lines.add("faults of other nodes and between them (chaos.nodes)");
        }
        if (bounds.has(Kind.CRASH) || bounds.has(Kind.STOP)) {
            lines.add(
                    "a crash in the middle of an input, such as between a send and a later persist: persist before you"
                            + " send");
        }
        return lines.add(
                        "other draws of actors, targets and requests, other orders of simultaneous events (--seeds)",
                        "other times, latencies and durations; cuts, partitions, duplicates and clock steps (hunt)")
                .build();
    }

    private ImmutableList<String> notes() {
        ImmutableList.Builder<String> notes = ImmutableList.builder();
        if (scenario.claims().isEmpty()) {
            notes.add("the scenario has no checks: only a node that throws an exception can fail");
        }
        if (!scenario.faults().entries().isEmpty()) {
            notes.add("planned faults keep their times, but the shortest latency moves the events that they meet");
        }
        if (exploration.links().haveRandomLoss()) {
            notes.add("the random loss of the network is turned off");
        }
        if (exploration.links().all().anyMatch(link -> link.duplicate() > 0)) {
            notes.add("the duplicates of the network are drawn from the seed");
        }
        if (scenario.claims().stream().anyMatch(claim -> claim.trigger().isPresent())) {
            notes.add("'eventually' " + (exploration.countsFromCalm() ? "counts from the last fault and " : "")
                    + "passes once it is true; 'finally' checks the end");
        }
        if (total(Search.Level::undecided) > 0) {
            notes.add("undecided: a check had too little to judge, or the run ended before its deadline");
        }
        if (total(Search.Level::vacuous) > 0) {
            notes.add("vacuous: a fault had no effect"
                    + (scenario.hasPrograms() ? ", or a watch rule matched no line" : ""));
        }
        return notes.build();
    }

    private boolean hasAllNodes() {
        return scenario.nodes().allMatch(bounds.nodes()::contains);
    }

    private static String latency(Range<Long> nanos) {
        return Quantity.DURATION.text(nanos.low()) + (nanos.isOne() ? "" : ".." + Quantity.DURATION.text(nanos.high()));
    }

    private static String joined(Stream<String> words) {
        return words.collect(Collectors.joining(", "));
    }
}
