package dsim.scenarios.request;

import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.Targets;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.value.Postponement;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// How the faults of the command line fit into the plan of a scenario.
public final class FaultPlan {

    private static final int QUOTED_MAX = 3;

    private FaultPlan() {}

    public static List<String> faults(Tree.Mapping scenario) {
        return scenario.mappingsIn("faults").values().stream().map(FlowText::of).toList();
    }

    /// Says which faults a new list has replaced. Whoever empties the list knows that the faults are gone.
    static Optional<String> replaced(Tree.Mapping written, Tree.Mapping changed) {
        List<String> now = faults(changed);
        List<String> gone =
                faults(written).stream().filter(fault -> !now.contains(fault)).toList();
        if (gone.isEmpty() || now.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("--set has replaced the scenario's own " + (gone.size() == 1 ? "fault " : "faults ")
                + String.join(", ", Iterables.limit(gone, QUOTED_MAX))
                + (gone.size() > QUOTED_MAX ? " and others" : "")
                + ". To add a fault instead, use --crash, --partition or --set 'faults["
                + faults(written).size() + "]={...}'");
    }

    /// The indexes of the faults from short options. This command's faults come last, and a saved run's faults are
    /// found by their text.
    static List<Integer> indexesOfAdded(Request request) {
        List<String> saved = request.source().edits().stream()
                .filter(edit -> edit.fault().isPresent())
                .map(edit -> FlowText.of(ScenarioDraft.value(edit.text())))
                .toList();
        Tree.Mapping unmarked = request.tree();
        unmarked.mappingsIn("faults").values().forEach(fault -> fault.remove("added"));
        List<String> all = faults(unmarked);
        int firstNew = all.size() - RunLength.faults(request.edits()).size();
        return IntStream.range(0, all.size())
                .filter(i -> i >= firstNew || saved.contains(all.get(i)))
                .boxed()
                .toList();
    }

    /// The indexes of the added faults that would change the scenario's storm or its plan, because they lack
    /// `added: true`.
    static List<Integer> disturbing(Request request) {
        Optional<Scenario> scenario = RunLength.faults(request.allEdits()).isEmpty()
                ? Optional.empty()
                : request.read().scenario();
        if (scenario.isEmpty()) {
            return List.of();
        }
        List<FaultSchedule.Entry> all = scenario.get().faults().entries();
        List<Integer> added = indexesOfAdded(request);
        List<FaultSchedule.Entry> own = IntStream.range(0, all.size())
                .filter(i -> !added.contains(i))
                .mapToObj(all::get)
                .toList();
        return added.stream()
                .filter(i -> !all.get(i).isAdded())
                .filter(i -> scenario.get().hasStorm() || mayReplaceCrash(all.get(i), own))
                .toList();
    }

    /// Whether an added crash may take the place of a planned crash as the plan's `last-crashed`.
    private static boolean mayReplaceCrash(FaultSchedule.Entry added, List<FaultSchedule.Entry> plan) {
        boolean precedesUse = plan.stream()
                .filter(fault -> Targets.usesLastCrashed(fault.fault()))
                .anyMatch(use -> use.when().isPresent() || use.at().compareTo(added.at()) > 0);
        return Targets.setsLastCrashed(added) && plan.stream().anyMatch(Targets::setsLastCrashed) && precedesUse;
    }

    /// Says that a fault comes after all reads and writes of the workload.
    static Optional<String> afterLastRequest(Scenario scenario, ShortFault fault) {
        if (scenario.algorithms().stream()
                .allMatch(algorithm -> algorithm.history().isEmpty())) {
            return Optional.empty();
        }
        return scenario.withDrawnRequests().workload().stream()
                .map(PlannedAction::at)
                .max(Comparator.naturalOrder())
                .filter(last -> last.compareTo(begin(fault)) < 0)
                .map(last -> "no request of the workload follows "
                        + fault.option().flag() + " " + fault.text()
                        + ". To see how the fault affects requests, let it begin before " + ValueTypes.text(last));
    }

    /// Says that an end cuts off a fault or a request only because it was postponed.
    static Optional<String> postponedBeyond(Duration end, Tree.Mapping written, Scenario scenario) {
        long meantToBeLater = Stream.concat(
                        Postponement.writtenTimes(written, "faults"), Postponement.writtenTimes(written, "workload"))
                .filter(at -> at.compareTo(end) > 0)
                .count();
        List<Duration> later = Stream.concat(
                        scenario.faults().entries().stream().map(FaultSchedule.Entry::at),
                        scenario.workload().stream().map(PlannedAction::at))
                .filter(at -> at.compareTo(end) > 0)
                .toList();
        return later.size() <= meantToBeLater
                ? Optional.empty()
                : Optional.of("the run ends at " + ValueTypes.text(end)
                        + ", but its faults or requests wait for the larger group or the slower network until "
                        + ValueTypes.text(Collections.max(later)) + ". Choose a later end");
    }

    /// A time for an example: 5 s after the last node has started, or earlier in a short run.
    static String exampleTime(Scenario scenario) {
        Duration started =
                scenario.groups().stream().flatMap(Group::startTimes).reduce(Duration.ZERO, Comparators::max);
        Duration time = Duration.ofSeconds(started.toSeconds() + 5);
        return ValueTypes.text(scenario.stop()
                .at()
                .map(end -> Comparators.min(time, end.dividedBy(2)))
                .orElse(time));
    }

    /// An entry of `faults` that suits a scenario.
    public static String exampleCrash(Scenario scenario) {
        return "{at: " + exampleTime(scenario) + ", crash: "
                + scenario.groups().getFirst().addresses().getFirst().host() + "}";
    }

    /// The last start among the nodes and groups that a fault names, if none of them starts before the fault.
    static Optional<Duration> startAfter(ShortFault fault, Scenario scenario) {
        List<Duration> starts = scenario.groups().stream()
                .flatMap(group -> group.numbers().entrySet().stream()
                        .filter(node -> fault.nodes().contains(group.name())
                                || fault.nodes().contains(node.getKey().host()))
                        .map(node -> group.start().of(node.getValue() - 1)))
                .toList();
        Duration begin = begin(fault);
        return starts.stream().anyMatch(start -> start.compareTo(begin) < 0)
                ? Optional.empty()
                : starts.stream().max(Comparator.naturalOrder());
    }

    static Duration begin(ShortFault fault) {
        return ValueTypes.DURATION.parse(fault.at());
    }

    static Duration end(ShortFault fault) {
        return begin(fault).plus(ValueTypes.DURATION.parse(fault.lasting().orElse("0s")));
    }
}
