package dsim.scenarios.request;

import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The edits that dsim adds to the user's edits. They make room for further faults, and keep everything else as it was. */
final class Fitting {

    private static final List<Edit> WITHOUT_PLAN =
            List.of(Edit.ofDsim("faults="), Edit.ofDsim("workload="), Edit.ofDsim("sweep="));

    private Fitting() {}

    /** Completes a request that has all edits of the user. An invalid request stays invalid. */
    static Request of(Request asked) {
        Optional<Edit> afterFaults = asked.addsFaults()
                ? RunLength.laterEnd(asked.tree(), asked.source().edits(), asked.edits())
                : Optional.empty();
        Request lengthened = afterFaults.map(end -> withMovedEnd(asked, end)).orElse(asked);
        return withMarks(withRoomBeforeCut(lengthened));
    }

    /** Adds an end that dsim has chosen. The random faults stay where they were. */
    static Request withMovedEnd(Request request, Edit end) {
        return request.with(end).with(pins(request, end));
    }

    /** The edits with which another end leaves the random faults where they are. */
    static List<Edit> pins(Request request, Edit end) {
        if (request.tree().value("chaos").isEmpty()) {
            return List.of();
        }
        Optional<ScenarioDraft> moved =
                request.with(end).with(WITHOUT_PLAN).read().draft();
        return withoutLateFaults(request)
                .flatMap(before -> moved.map(draft -> RandomWindow.pins(before, draft)))
                .orElse(List.of());
    }

    /** The scenario with its present end. It compiles only without the faults and requests that need a later end. */
    private static Optional<Scenario> withoutLateFaults(Request request) {
        return request.keeping(edit -> edit.fault().isEmpty())
                .read()
                .scenario()
                .or(() -> request.with(WITHOUT_PLAN).read().scenario());
    }

    /** A later {@code --until} becomes the scenario's end if the scenario needs that time, because a record must be valid by itself. */
    private static Request withRoomBeforeCut(Request request) {
        if (request.end().isEmpty() || request.read().scenario().isPresent()) {
            return request;
        }
        Duration cut = request.end().get();
        return RunLength.mayEndBefore(request.tree(), cut) ? withMovedEnd(request, RunLength.endAt(cut)) : request;
    }

    private static Request withMarks(Request request) {
        int added = RunLength.faults(request.edits()).size();
        return added == 0
                ? request
                : request.read()
                        .scenario()
                        .map(scenario -> request.with(FaultPlan.marksOfAdded(scenario, added)))
                        .orElse(request);
    }
}
