package dsim.scenarios.request;

import com.google.common.collect.Lists;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The edits that dsim adds to the user's edits. They make room for further faults, and keep everything else as it was.
final class ImpliedEdits {

    private static final List<Edit> WITHOUT_PLAN =
            List.of(Edit.ofDsim("faults="), Edit.ofDsim("workload="), Edit.ofDsim("sweep="));

    private ImpliedEdits() {}

    /// Completes a request that has all edits of the user. An invalid request stays invalid.
    static Request of(Request given) {
        Request counted = given.with(OmittedNodes.edits(given));
        Request fitted = CalmWindow.of(counted).map(counted::with).orElse(counted);
        Request sized = SizeLimit.of(fitted).map(fitted::with).orElse(fitted);
        Request asked = WaitingClients.laterEnd(sized)
                .map(end -> withMovedEnd(sized, end))
                .orElse(sized);
        Optional<Edit> afterFaults = asked.addsFaults()
                ? RunLength.laterEnd(asked.tree(), asked.source().edits(), asked.edits())
                : Optional.empty();
        Request pinned = asked.with(pinsInLengthenedRecord(asked));
        Request lengthened = afterFaults.map(end -> withMovedEnd(pinned, end)).orElse(pinned);
        Request withRoom = withRoomBeforeCut(lengthened);
        return withMarks(withRoom.with(CoordinatorCrash.edits(withRoom)));
    }

    /// New random faults in a saved run get the window that they would have had before dsim lengthened that run.
    private static List<Edit> pinsInLengthenedRecord(Request asked) {
        List<Edit> earlier = asked.source().edits();
        boolean changesChaos = asked.edits().stream().anyMatch(edit -> edit.isWithin("chaos"));
        if (!changesChaos || RunLength.faults(earlier).isEmpty() || RunLength.isSetByUser(asked.allEdits())) {
            return List.of();
        }
        Request saved = asked.keeping(edit -> edit.fault().isEmpty());
        List<Edit> removals =
                Lists.transform(FaultPlan.indexesOfAdded(saved).reversed(), i -> Edit.ofDsim("faults[" + i + "]="));
        return RunLength.usualEnd(saved.tree(), earlier)
                .map(end -> pinsBetween(saved.with(removals).with(end), saved))
                .orElse(List.of());
    }

    /// Adds an end that dsim has chosen. The random faults stay where they were.
    static Request withMovedEnd(Request request, Edit end) {
        return request.with(end).with(pins(request, end));
    }

    /// The edits with which another end leaves the random faults where they are.
    static List<Edit> pins(Request request, Edit end) {
        return pinsBetween(request, request.with(end));
    }

    private static List<Edit> pinsBetween(Request before, Request after) {
        if (before.tree().value("chaos").isEmpty()) {
            return List.of();
        }
        Optional<ScenarioDraft> moved = after.with(WITHOUT_PLAN).read().draft();
        // With the earlier end, the scenario compiles only without the faults and requests that need the later end.
        Optional<Scenario> unmoved = before.keeping(edit -> edit.fault().isEmpty())
                .read()
                .scenario()
                .or(() -> before.with(WITHOUT_PLAN).read().scenario());
        return unmoved.flatMap(scenario -> moved.map(draft -> RandomWindow.pins(scenario, draft)))
                .orElse(List.of());
    }

    /// A later `--until` becomes the scenario's end if the scenario needs that time, because a record must be valid by
    /// itself.
    private static Request withRoomBeforeCut(Request request) {
        if (request.end().isEmpty() || request.compiles()) {
            return request;
        }
        Duration cut = request.end().get();
        return RunLength.mayEndBefore(request.tree(), cut) ? withMovedEnd(request, RunLength.endAt(cut)) : request;
    }

    /// Marks the added faults that need it. A fault that has disturbed the saved run already stays as it was recorded.
    private static Request withMarks(Request request) {

        boolean replacesFaults =
                request.edits().stream().anyMatch(edit -> edit.path().equals("faults"));
        List<Integer> recorded = replacesFaults ? List.of() : FaultPlan.disturbing(request.unchanged());
        return request.with(FaultPlan.disturbing(request).stream()
                .filter(i -> !recorded.contains(i))
                .map(i -> Edit.ofDsim("faults[" + i + "].added=true"))
                .toList());
    }
}
