package dsim.scenarios.compile;

import com.google.common.collect.Comparators;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.NodeFile;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What a Java file adds to every scenario that runs it: its checks, its metrics, and a time limit. Adding them twice
/// changes nothing, so the resolved scenario gives the same run.
final class NodeDefaults {

    private static final String EXPECT = "expect";
    private static final String MEASURE = "measure";

    /// The time that nodes get to become quiet, unless they are many or the network is slow.
    private static final Duration PATIENCE_MIN = Duration.ofMinutes(5);

    /// Leaves room for an algorithm whose messages go around a ring many times.
    private static final int ROUND_TRIPS_PER_NODE = 10;

    /// Keeps the limit within the range of virtual time.
    private static final Duration PATIENCE_MAX = Duration.ofDays(3650);

    private NodeDefaults() {}

    /// Adds each check of the files that `expect` does not name. A scenario without `expect` also gets the automatic
    /// checks.
    static void addChecks(Tree.Mapping scenario, List<NodeFile> files) {
        boolean hasExpect = scenario.value(EXPECT).isPresent();
        for (NodeFile file : files) {
            List<NodeFile.Check> checks = new ArrayList<>(hasExpect ? List.of() : file.automaticChecks());
            checks.addAll(file.checks());
            for (NodeFile.Check check : checks) {
                if (!namesCheck(scenario, check.name())) {
                    append(
                            scenario,
                            EXPECT,
                            file,
                            "{" + check.when() + ": " + FlowText.scalar(check.name(), true) + "}");
                }
            }
        }
    }

    private static boolean namesCheck(Tree.Mapping scenario, String name) {
        return scenario.mappingsIn(EXPECT).values().stream()
                .flatMap(entry -> Stream.of("always", "eventually", "finally", "sometimes")
                        .flatMap(when -> entry.text(when).stream()))
                .anyMatch(name::equals);
    }

    /// Adds each metric of the files that `measure` does not name.
    static void addMetrics(Tree.Mapping scenario, List<NodeFile> files) {
        for (NodeFile file : files) {
            for (String metric : file.metrics()) {
                boolean isNamed = scenario.value(MEASURE).orElse(null) instanceof Tree.Listing named
                        && named.items().stream()
                                .anyMatch(item -> item instanceof Tree.Leaf leaf
                                        && leaf.text().equals(metric));
                if (!isNamed) {
                    append(scenario, MEASURE, file, FlowText.scalar(metric, true));
                }
            }
        }
    }

    /// Appends an entry to a list. A value that is no list stays, so that reading the scenario reports it.
    private static void append(Tree.Mapping scenario, String key, NodeFile file, String yaml) {
        Tree entry = YamlText.read(Source.java(file.source().fileName(), yaml), new Diagnostics())
                .orElseThrow();
        Tree list = scenario.value(key).orElse(null);
        if (list instanceof Tree.Listing listing) {
            listing.items().add(entry);
        } else if (list == null || (list instanceof Tree.Leaf leaf && leaf.isNothing())) {
            scenario.put(key, entry.place(), Tree.Listing.of(entry.place(), List.of(entry)));
        }
    }

    /// The time at which a run stops although its nodes are not quiet. It lies well after the last start, fault and
    /// request, and is a whole number of minutes.
    static Duration timeLimit(Scenario scenario, Duration roundTrip) {
        Duration planned = Stream.of(
                        scenario.groups().stream().flatMap(Group::startTimes),
                        scenario.workload().stream().map(PlannedAction::at),
                        scenario.chaos().stream().map(chaos -> chaos.to()))
                .flatMap(times -> times)
                .reduce(scenario.faults().end(), Comparators::max);
        long nodes = scenario.groups().stream().mapToLong(Group::size).sum();
        Duration needed = Comparators.min(roundTrip.multipliedBy(ROUND_TRIPS_PER_NODE * nodes), PATIENCE_MAX);
        return Duration.ofMinutes(
                planned.plus(Comparators.max(PATIENCE_MIN, needed)).toMinutes());
    }
}
