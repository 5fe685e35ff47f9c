package dsim.scenarios.request;

import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Fits a storm into the length of a calm run. The algorithm in a Java file is often quiet within a second, so nearly
/// all faults of the usual storm would come too late.
final class StormWindow {

    /// A storm needs room to repeat faults that last at least a millisecond.
    private static final Duration LENGTH_MIN = Duration.ofMillis(20);

    private StormWindow() {}

    /// The edit that ends the storm; empty unless an option adds a storm to Java files that run until they are quiet.
    static Optional<Edit> of(Request request) {
        if (request.edits().stream().noneMatch(edit -> edit.isWithin("chaos"))) {
            return Optional.empty();
        }
        Tree.Mapping written = request.tree();
        if (NodeGroups.in(written).isEmpty() || written.text("chaos", "to").isPresent()) {
            return Optional.empty();
        }
        // The seed is fixed, so that a hunt and the run of one of its seeds get the same window.
        Request first = request.withSeed(Optional.of("1"));
        return first.read()
                .scenario()
                .filter(scenario -> scenario.hasStorm() && scenario.stop().at().isEmpty())
                .flatMap(stormy -> calmLength(first)
                        .map(length -> length.minus(stormy.chaos().orElseThrow().from()))
                        .map(rest -> rest.compareTo(LENGTH_MIN) < 0 ? LENGTH_MIN : rest)
                        .map(stormy.chaos().orElseThrow().from()::plus))
                .map(end -> Edit.ofDsim("chaos.to=" + ValueTypes.text(end)))
                .filter(end -> request.with(end).compiles());
    }

    /// The length of the run without random faults, in whole milliseconds; empty if the nodes never become quiet.
    private static Optional<Duration> calmLength(Request request) {
        Optional<Scenario> calm =
                request.with(List.of(Edit.ofDsim("chaos="))).read().scenario();
        return calm.flatMap(scenario -> Optional.of(
                        Duration.ofNanos(ScenarioRun.judge(scenario).virtualNanos()))
                .filter(scenario.stop()::mayOutlast)
                .map(length -> Duration.ofMillis(length.toMillis() + 1)));
    }
}
