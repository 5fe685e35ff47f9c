package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.MetricDefinition;
import dsim.fault.FaultSchedule;
import dsim.random.Seed;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.NetworkPlan;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Stop;
import dsim.scenarios.model.Sweep;
import dsim.sim.Ties;
import java.time.Duration;
import java.util.Optional;

/** @deprecated use {@link dsim.scenarios.model.Scenario} */
@Deprecated(since = "0.2.0")
public record Scenario(dsim.scenarios.model.Scenario current) {

    public static final int FORMAT = 1;

    public static ScenarioBuilder named(String name) {
        return Catalogue.of(ImmutableList.of(), ImmutableList.of(), ImmutableList.of())
                .scenario(name);
    }

    public String name() {
        return current.name();
    }

    public String question() {
        return current.question();
    }

    public String expected() {
        return current.expected();
    }

    public Seed seed() {
        return current.seed();
    }

    public Stop stop() {
        return current.stop();
    }

    public NetworkPlan network() {
        return current.network();
    }

    public ImmutableList<dsim.scenarios.model.Group> groups() {
        return current.groups();
    }

    public FaultSchedule faults() {
        return current.faults();
    }

    public ImmutableList<PlannedAction> workload() {
        return current.workload();
    }

    public ImmutableList<ExpectationSpec> claims() {
        return current.claims();
    }

    public ImmutableList<MetricDefinition> measures() {
        return current.measures();
    }

    public Optional<Sweep> sweep() {
        return current.sweep();
    }

    public Ties ties() {
        return Ties.valueOf(current.ties().name());
    }

    public Scenario withSeed(Seed other) {
        return new Scenario(current.withSeed(other));
    }

    public Scenario until(Duration end) {
        return new Scenario(current.until(end));
    }
}
