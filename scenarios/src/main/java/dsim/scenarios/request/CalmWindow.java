package dsim.scenarios.request;

import com.google.common.collect.Comparators;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.Optional;

/// Fits random faults into the length of a calm run. The algorithm in a Java file is often quiet within a
/// second, so nearly all faults of the usual storm would come too late.
final class CalmWindow {

    /// The shortest of the usual random faults.
    private static final Duration LENGTH_MIN = Duration.ofMillis(50);

    private CalmWindow() {}

    /// The edit that ends the random faults; empty unless an option adds such faults to Java files that run
    /// until they are quiet.
    static Optional<Edit> of(Request request) {
        if (request.edits().stream().noneMatch(edit -> edit.isWithin("chaos"))) {
            return Optional.empty();
        }
        Tree.Mapping written = request.tree();
        if (NodeGroups.in(written).isEmpty()
                || written.mapping("chaos").isEmpty()
                || written.text("chaos", "to").isPresent()) {
            return Optional.empty();
        }
        // The seed is fixed, so that a hunt and the run of one of its seeds get the same window.
        return request.withSeed(Optional.of("1"))
                .with(Edit.ofDsim("chaos="))
                .read()
                .scenario()
                .filter(calm -> calm.stop().at().isEmpty())
                .flatMap(CalmWindow::length)
                .map(length -> Edit.ofDsim("chaos.to=" + ValueTypes.text(Comparators.max(length, LENGTH_MIN))))
                .filter(end -> request.with(end).compiles());
    }

    /// The length of a run, rounded up to a millisecond; empty if its nodes never become quiet.
    private static Optional<Duration> length(Scenario calm) {
        Duration length = Duration.ofNanos(ScenarioRun.judge(calm).virtualNanos());
        return calm.stop().mayOutlast(length)
                ? Optional.of(Duration.ofMillis(length.toMillis() + 1))
                : Optional.empty();
    }
}
