package dsim.scenarios.run.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.algorithm.MetricDefinition;
import dsim.check.Bound;
import dsim.check.Condition;
import dsim.check.Eventually;
import dsim.check.Expectation;
import dsim.check.Finally;
import dsim.check.Invariant;
import dsim.check.Metric;
import dsim.check.Recently;
import dsim.check.Verdict;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.compile.expect.ExpectationText;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.ProgramConfig;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Checker;
import dsim.sim.Simulation;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Follows all expectations of a scenario during one run, and gives their verdicts at its end.
public final class Claims {

    private final Scenario scenario;
    private final Function<Check<?>, Condition> conditions;
    private final Function<MetricDefinition, Metric> metrics;
    private final List<Claim> claims = new ArrayList<>();
    private final Goals goals = new Goals();
    private final List<SilentNodes> silentNodes = new ArrayList<>();
    private final List<TraceSink> sinks = new ArrayList<>();
    private final List<TraceSink> deadlines = new ArrayList<>();
    private final ImmutableList<WaitingFault> waitingFaults;

    /// The periods of the faults so far. Unless the host [reports them][#follow], they are as planned.
    private Supplier<List<FaultPeriod>> periods;

    /// Prepares the checks of a run that has not started.
    ///
    /// @param conditions creates the condition of a check
    /// @param metrics finds a metric of the run, which receives the events elsewhere
    public Claims(
            Scenario scenario, Function<Check<?>, Condition> conditions, Function<MetricDefinition, Metric> metrics) {
        this.scenario = scenario;
        this.conditions = conditions;
        this.metrics = metrics;
        this.periods = () -> FaultPeriod.expectedIn(scenario.faults());
        scenario.claims().forEach(this::expect);
        sinks.addAll(silentNodes);
        this.waitingFaults = WaitingFault.in(scenario.faults(), conditions);
    }

    private void expect(ExpectationSpec spec) {
        Claim claim = claim(spec);
        claims.add(claim);
        Expectation expectation = claim.expectation();
        if (expectation instanceof Eventually eventually) {
            deadlines.add(eventually.before());
        } else if (!(expectation instanceof Bound)) { // its metric is already a sink
            sinks.add(expectation);
        }
    }

    private Claim claim(ExpectationSpec spec) {
        String name = ExpectationText.of(spec);
        return switch (spec) {
            case ExpectationSpec.Always always ->
                claim(spec, always.check(), condition -> new Invariant(name, condition));
            case ExpectationSpec.Eventually eventually ->
                claim(
                        spec,
                        eventually.check().after(eventually.after()),
                        condition -> deadline(name, condition, eventually));
            case ExpectationSpec.Finally last ->
                claim(
                        spec,
                        last.check(),
                        condition -> spec.finalWindow()
                                .<Expectation>map(window -> new Recently(name, condition, window))
                                .orElseGet(() -> new Finally(name, condition)));
            case ExpectationSpec.Sometimes sometimes ->
                claim(spec, sometimes.check(), condition -> Invariant.sometimes(name, condition));
            case ExpectationSpec.AtEnd limit -> {
                Bound bound = new Bound(
                        name,
                        metrics.apply(limit.measure()),
                        limit.min(),
                        limit.max(),
                        value -> ExpectationText.observed(value, limit.measure().unit()));
                yield new Claim(spec, bound, Optional.empty(), scenario.hasPrograms());
            }
            case ExpectationSpec.History history ->
                new Claim(
                        spec,
                        ProgramHistory.orPlain(scenario, name, history.model()),
                        Optional.empty(),
                        scenario.hasPrograms());
        };
    }

    private Claim claim(ExpectationSpec spec, Check<?> check, Function<Condition, Expectation> expectation) {
        SilentNodes.of(check).ifPresent(silentNodes::add);
        Condition condition = conditions.apply(check);
        if (spec.isGoal()) {
            goals.add(check, condition);
        }
        return new Claim(
                spec,
                expectation.apply(condition),
                condition.grace(),
                ProgramConfig.class.isAssignableFrom(check.algorithm().config()));
    }

    /// Creates a check with deadlines, and adds its sink.
    private Eventually deadline(String name, Condition condition, ExpectationSpec.Eventually claim) {
        if (scenario.faults().entries().stream().anyMatch(FaultSchedule.Entry::isRandom)) {
            Participants participants = new Participants(scenario, claim.check());
            sinks.add(participants);
            MovedDeadlines moved =
                    new MovedDeadlines(claim, condition, scenario.faults(), participants, () -> periods.get());
            sinks.add(moved);
            return followingCalm(moved.check());
        }
        Eventually check = new Eventually(
                name,
                condition,
                claim.within(),
                claim.after(),
                scenario.faults().end());
        sinks.add(check);
        return followingCalm(check);
    }

    private Eventually followingCalm(Eventually check) {
        if (FaultPeriod.mayEndEarly(scenario.faults())) {
            check.followCalm(() -> FaultPeriod.calmOf(scenario.faults(), periods.get()));
        }
        return check;
    }

    /// The sinks that evaluate the state before an event. They must be called before all other sinks.
    public List<TraceSink> deadlines() {
        return deadlines;
    }

    /// The sinks that must be called after the aggregates which the conditions read.
    public List<TraceSink> sinks() {
        return sinks;
    }

    /// Adds the conditions of faults to a plan that has the [#sinks] already.
    public void addFaultConditions(Simulation.Builder plan) {
        waitingFaults.forEach(fault ->
                fault.addTo(plan, Iterables.filter(Lists.transform(claims, Claim::expectation), Eventually.class)));
    }

    /// Lets the deadlines see when the faults have really begun, and which nodes they have hit.
    public void follow(Supplier<FaultReport> faults) {
        periods = () -> FaultPeriod.in(faults.get());
    }

    /// Whether a check has failed already.
    public boolean hasFailed() {
        return claims.stream().anyMatch(claim -> claim.expectation().hasFailed());
    }

    public Goals goals() {
        return goals;
    }

    /// The verdicts in the order of the scenario. The sinks must have learned of the end. The verdict of a checker
    /// is only a placeholder, so no doubt applies to it yet.
    public List<Verdict> verdicts(Ending ending, long endNanos, Doubts doubts) {
        long calmNanos = scenario.faults().end().toNanos();
        return claims.stream()
                .map(claim -> {
                    Verdict verdict = ending.verdict(claim, endNanos, calmNanos);
                    return Checker.of(claim.spec()).isPresent()
                            ? verdict
                            : doubts.qualified(claim.spec(), claim.grace(), verdict);
                })
                .toList();
    }

    /// Warns of programs that a check is about, but that have reported nothing.
    public List<String> warnings() {
        return silentNodes.stream()
                .flatMap(each -> each.warning(scenario).stream())
                .toList();
    }
}
