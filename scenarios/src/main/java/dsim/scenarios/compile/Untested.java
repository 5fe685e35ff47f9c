package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.Trigger;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Remarks;
import dsim.document.Section;
import dsim.document.Value;
import dsim.document.WordList;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.scenarios.compile.expect.ExpectationText;
import dsim.scenarios.compile.expect.Triggers;
import dsim.scenarios.compile.expect.UnjudgedPrograms;
import dsim.scenarios.compile.faults.Assumptions;
import dsim.scenarios.compile.faults.StormDefaults;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The parts of a scenario that a command has not tested. All commands report them in the same line, and in the same
/// JSON fields.
///
/// @param setAside the checks that hold only for the unchanged scenario
/// @param deadlines the checks whose deadlines were judged only after random faults had moved them
/// @param unplanned the events, such as `crash`, that start one of these deadlines, but that only random faults cause
/// @param faults the kinds of faults that a storm has left out, by the algorithms that do not tolerate them
/// @param programs the users' programs that a check cannot judge, by the name of the check
public record Untested(
        RemovedChecks setAside,
        ImmutableSet<String> deadlines,
        ImmutableSet<String> unplanned,
        ImmutableSetMultimap<String, FaultKind> faults,
        ImmutableSetMultimap<String, String> programs) {

    public static final Untested NOTHING = of(RemovedChecks.NONE);

    private static final int NAMED_MAX = 2;

    /// For a command that draws no random faults.
    public static Untested of(RemovedChecks setAside) {
        return new Untested(
                setAside, ImmutableSet.of(), ImmutableSet.of(), ImmutableSetMultimap.of(), ImmutableSetMultimap.of());
    }

    /// For a command that runs the scenario, and judges the checks at some positions also without random faults.
    public static Untested of(ParseResult reading, List<Integer> judgedAlone) {
        Scenario scenario = reading.orThrow();
        long overAt = endOfRandomFaults(scenario);
        boolean hasRandomFaults = scenario.chaos().isPresent() || overAt > 0;
        Function<ExpectationSpec, Optional<Trigger>> unplanned =
                claim -> hasRandomFaults ? Triggers.unplannedEvent(claim, scenario.faults()) : Optional.empty();
        return new Untested(
                reading.setAside(),
                IntStream.range(0, scenario.claims().size())
                        .filter(position -> !judgedAlone.contains(position))
                        .mapToObj(scenario.claims()::get)
                        .filter(claim -> unplanned.apply(claim).isPresent()
                                || Triggers.firstInPlan(claim, scenario.faults())
                                        .filter(begin -> begin < overAt)
                                        .isPresent())
                        .map(ExpectationText::of)
                        .collect(ImmutableSet.toImmutableSet()),
                scenario.claims().stream()
                        .flatMap(claim -> unplanned.apply(claim).stream())
                        .map(Trigger::word)
                        .collect(ImmutableSet.toImmutableSet()),
                scenario.chaos()
                        .filter(Chaos::keepsToAssumptions)
                        .map(storm -> leftOut(storm, scenario))
                        .orElse(ImmutableSetMultimap.of()),
                UnjudgedPrograms.in(scenario));
    }

    private static long endOfRandomFaults(Scenario scenario) {
        List<FaultSchedule.Entry> all = scenario.withDrawnFaults().faults().entries();
        ImmutableList<FaultSchedule.Entry> random = IntStream.range(0, all.size())
                .filter(i -> all.get(i).isRandom()
                        || i >= scenario.faults().entries().size())
                .mapToObj(all::get)
                .collect(ImmutableList.toImmutableList());
        return new FaultSchedule(random).end().toNanos();
    }

    /// A storm also lacks crashes if none of its nodes may be down.
    private static ImmutableSetMultimap<String, FaultKind> leftOut(Chaos storm, Scenario scenario) {
        List<Assumptions> groups = Assumptions.of(scenario.groups());
        Set<Address> exposed = ImmutableSet.copyOf(storm.nodes());
        boolean sparesAll = groups.stream()
                .allMatch(each -> each.tolerance().downAtOnce() == 0
                        || each.group().addresses().stream().noneMatch(exposed::contains));
        ImmutableSetMultimap.Builder<String, FaultKind> leftOut = ImmutableSetMultimap.builder();
        for (Chaos.Kind kind : StormDefaults.NONE.kinds(
                scenario.groups().stream().mapToInt(Group::size).sum())) {
            groups.stream()
                    .filter(each -> !each.tolerates(kind.faultKind(), scenario.claims())
                            || (kind == Chaos.Kind.CRASH
                                    && sparesAll
                                    && each.tolerance().downAtOnce() == 0))
                    .forEach(each -> leftOut.put(each.group().runs(), kind.faultKind()));
        }
        return leftOut.build();
    }

    public ImmutableSet<String> checks() {
        return setAside.checks();
    }

    public Untested and(Untested other) {
        return new Untested(
                setAside.and(other.setAside),
                Sets.union(deadlines, other.deadlines).immutableCopy(),
                Sets.union(unplanned, other.unplanned).immutableCopy(),
                ImmutableSetMultimap.<String, FaultKind>builder()
                        .putAll(faults)
                        .putAll(other.faults)
                        .build(),
                ImmutableSetMultimap.<String, String>builder()
                        .putAll(programs)
                        .putAll(other.programs)
                        .build());
    }

    /// The line for a report; empty if everything was tested.
    public Optional<String> sentence() {
        return sentence("add --set 'chaos.kinds=[]'");
    }

    /// The line with another way to get all kinds of faults, such as `add --faults all`.
    public Optional<String> sentence(String remedy) {
        return sentence(remedy, List.of());
    }

    /// Like [#sentence(String)], with a phrase for each key of the scenario that a live run has not applied.
    public Optional<String> sentence(String remedy, Collection<String> notApplied) {
        List<String> parts = new ArrayList<>(notApplied);
        if (!programs.isEmpty()) {
            parts.add(named(unjudged()) + ", because " + named(programs.keySet().asList())
                    + " cannot look inside a program");
        }
        if (!checks().isEmpty()) {
            parts.add((checks().size() == 1 ? "1 check that applies" : checks().size() + " checks that apply")
                    + " only to the unchanged scenario");
        }
        if (!deadlines.isEmpty()) {
            parts.add((deadlines.size() == 1 ? "the original deadline of " : "the original deadlines of ")
                    + named(Lists.transform(deadlines.asList(), check -> "'" + check + "'"))
                    + ", which the random faults have moved"
                    + (unplanned.isEmpty()
                            ? ""
                            : " (add a planned " + String.join(" and ", unplanned) + " to 'faults')"));
        }
        if (!faults.isEmpty()) {
            parts.add((kinds().size() == 1 ? "the fault " : "the faults ") + String.join(", ", kinds())
                    + ", because the storm keeps to the assumptions of " + String.join(" and ", faults.keySet())
                    + " (to go beyond them, " + remedy + ")");
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of("Not tested: " + String.join("; ", parts) + ".");
    }

    private List<String> unjudged() {
        return programs.values().stream().distinct().toList();
    }

    private List<String> kinds() {
        return faults.values().stream().distinct().map(FaultKind::toString).toList();
    }

    private static String named(List<String> names) {
        return WordList.abridged(names, NAMED_MAX);
    }

    /// The remarks that show a [#sentence] in a report, with the JSON fields that are not empty. If the sentence only
    /// counts skipped checks, the verdict counts them in its place, unless the run has failed or the scenario is a
    /// shipped one.
    public Remarks remarks(Optional<String> line) {
        if (line.isEmpty()) {
            return Remarks.NONE;
        }
        Map<String, List<String>> fields = Maps.filterValues(
                ImmutableMap.of(
                        "setAside",
                        checks().asList(),
                        "movedDeadlines",
                        deadlines.asList(),
                        "faultsLeftOut",
                        kinds(),
                        "notJudged",
                        unjudged()),
                names -> !names.isEmpty());
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        if (!checks().isEmpty()) {
            sections.add(new Paragraphs(
                    "", "Skipped checks, which apply only to the unchanged scenario", checks().asList()));
        }
        boolean namesOnlySkippedChecks = line.equals(of(setAside).sentence());
        Emphasis role = namesOnlySkippedChecks ? Emphasis.DETAIL : Emphasis.PLAIN;
        sections.add(new Value.Fields(() -> fields).asSection(), role.of(line.get()));
        return new Remarks(
                sections.build(),
                namesOnlySkippedChecks && !setAside.isShipped()
                        ? ImmutableList.of(new Remarks.Caveat(
                                Numbers.counted(checks().size(), "check") + " not tested",
                                /* concernsFailure= */ false))
                        : ImmutableList.of());
    }

    /// The remarks with the usual [#sentence()].
    public Remarks remarks() {
        return remarks(sentence());
    }

    /// The remarks with another way to get all kinds of faults.
    public Remarks remarks(String remedy) {
        return remarks(sentence(remedy));
    }
}
