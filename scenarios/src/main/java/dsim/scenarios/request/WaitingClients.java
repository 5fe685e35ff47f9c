package dsim.scenarios.request;

import com.google.common.collect.Comparators;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Timeout;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import java.time.Duration;
import java.util.Optional;

/// Lets a lab with a fixed end last until its clients are done, if the user has given them a longer timeout.
final class WaitingClients {

    /// A longer timeout stands for "never", and its end might not fit into the simulator's clock.
    private static final Duration END_MAX = Duration.ofDays(365);

    private WaitingClients() {}

    /// The edit that moves the end; empty if the end is late enough, or comes from the user's option or file.
    static Optional<Edit> laterEnd(Request request) {
        if (request.edits().stream().noneMatch(edit -> Timeout.isName(edit.path()))
                || RunLength.isSetByUser(request.allEdits())
                || !request.source().setAside().isShipped()
                || request.lab().isEmpty()
                || request.tree().text("stop", "at").isEmpty()) {
            return Optional.empty();
        }
        // A saved run has got the time for its faults already. The time for new faults is added later.
        Duration forFaults = RunLength.endOfFaults(request.source().edits());
        return request.keeping(edit -> edit.fault().isEmpty())
                .read()
                .scenario()
                .flatMap(scenario -> laterEnd(scenario, forFaults));
    }

    private static Optional<Edit> laterEnd(Scenario scenario, Duration forFaults) {
        Duration needed = scenario.groups().stream()
                .map(WaitingClients::doneBy)
                .reduce(Duration.ZERO, Comparators::max)
                .plus(forFaults);
        return scenario.stop()
                .at()
                .filter(end -> end.compareTo(needed) < 0 && needed.compareTo(END_MAX) < 0)
                .map(_ -> RunLength.endAt(needed));
    }

    /// At worst, the last node of a group waits for each of its timeouts in turn.
    private static Duration doneBy(Group group) {
        Duration lastStart = group.startTimes().reduce(Duration.ZERO, Comparators::max);
        return Timeout.of(group).stream().map(Timeout::length).reduce(lastStart, Duration::plus);
    }
}
