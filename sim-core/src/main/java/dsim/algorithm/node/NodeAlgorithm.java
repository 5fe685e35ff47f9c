package dsim.algorithm.node;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.ActorFactory;
import dsim.algorithm.Aggregate;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.GroupContext;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.Node;
import dsim.algorithm.Param;
import dsim.check.Measurement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The algorithm that a subclass of [Node] stands for.
///
/// @param definition the algorithm, whose metrics are the methods with [Node.Measure] or [Node.Formula]
/// @param always the names of the methods with [Node.Always], as checks of a scenario
/// @param atEnd the names of the methods with [Node.Finally]
/// @param automatic the checks that must hold at the end because the code calls `lead` or `decide`, unless the scenario
///     has an `expect`
public record NodeAlgorithm(
        AlgorithmDefinition<?, ?, ?> definition,
        ImmutableSet<String> always,
        ImmutableSet<String> atEnd,
        ImmutableSet<String> automatic) {

    private static final String ONE_LEADER = "one-leader";
    private static final String CONSENSUS = "consensus";

    private static final Aggregate<Leaders> LEADERS = new Aggregate<>(Leaders::new);
    private static final Aggregate<Decisions> DECISIONS = new Aggregate<>(Decisions::new);

    /// The identity of a node.
    public record Id(
            @Param(value = "the node's id", min = "1", max = "2147483647")
            int id) {}

    /// Describes a class. It runs none of the class's methods, but initializes the enums that its messages contain.
    ///
    /// @param calls the names of the methods of [Node] that the file calls
    /// @throws IllegalArgumentException with a sentence for the user, if the class breaks a rule
    public static NodeAlgorithm of(String fileName, Class<?> type, Set<String> calls) {
        NodeClass nodeClass = new NodeClass(fileName, type);
        nodeClass.requireHandlers(calls.contains("setTimer"));
        ImmutableMap<String, Method> always = nodeClass.checks(Node.Always.class);
        ImmutableMap<String, Method> atEnd = nodeClass.checks(Node.Finally.class);
        ImmutableMap<String, Method> checks = ImmutableMap.<String, Method>builder()
                .putAll(always)
                .putAll(atEnd)
                .buildKeepingLast();
        always.forEach((name, method) -> checkArgument(
                method.equals(checks.get(name)), "two checks are named %s: rename one", method.getName()));
        ImmutableSet.Builder<String> automatic = ImmutableSet.builder();
        ImmutableMap.of("lead", ONE_LEADER, "decide", CONSENSUS).forEach((call, check) -> {
            if (calls.contains(call)) {
                checkArgument(
                        !checks.containsKey(check),
                        "dsim has a check '%s' for a file that calls %s(): give your check another name",
                        check,
                        call);
                automatic.add(check);
            }
        });
        return new NodeAlgorithm(
                define(fileName, nodeClass, nodeClass.config(), nodeClass.messages(), checks, calls.contains("lead")),
                always.keySet(),
                atEnd.keySet(),
                automatic.build());
    }

    private static <C extends Record, M> AlgorithmDefinition<C, M, Object> define(
            String fileName,
            NodeClass type,
            Class<C> config,
            Class<M> messages,
            Map<String, Method> ownChecks,
            boolean leads) {
        Aggregate<RunningNodes> running = new Aggregate<>(() -> new RunningNodes(type));
        Function<GroupContext<C>, ActorFactory<M, Object>> actors = context -> {
            NodeGroup group = NodeGroup.of(type, context);
            return host -> new NodeActor<>(group, host);
        };
        AlgorithmDefinition.Builder<C, M, Object> algorithm = AlgorithmDefinition.named(
                        fileName, config, messages, actors)
                .summary("your own algorithm")
                .identity(Id.class)
                .narrator(() -> NodeView::sentence)
                .appearances(_ -> NodeView::appearance)
                .answersWithMessages()
                .reportOfAggregates(
                        fileName, run -> new NodeReport(type, run.of(running), run.of(LEADERS), run.of(DECISIONS)));

        if (leads) {
            algorithm.role("leader", "a running node that has called lead(), and has not resigned", LEADERS);
        }
        NodeAlgorithm.<C>readyMadeChecks().stream()
                .filter(check -> !ownChecks.containsKey(check.name()))
                .forEach(check -> algorithm.check(check.name(), check.doc(), check.condition()));
        ownChecks.forEach((name, method) -> algorithm.check(
                name, "the method " + method.getName(), (_, run) -> new MethodCheck(method, run.of(running))));

        type.metrics(Node.Measure.class).forEach((name, method) -> algorithm.metric(metric(name, method, running)));
        type.metrics(Node.Formula.class)
                .forEach((name, method) ->
                        algorithm.metric(metric(name, method, running).asFormula()));
        return algorithm.build();
    }

    /// The lambdas capture nothing, so all files get equal checks, which two files of one scenario can share.
    private static <C> List<CheckDefinition<C>> readyMadeChecks() {
        return List.of(
                new CheckDefinition<>(
                        ONE_LEADER,
                        "exactly one running node leads",
                        (_, run) -> run.of(LEADERS).exactlyOne()),
                new CheckDefinition<>(
                        "at-most-one-leader",
                        "no two running nodes lead",
                        (_, run) -> run.of(LEADERS).atMostOne()),
                new CheckDefinition<>(
                        CONSENSUS,
                        "some node has decided, and no two decisions differ",
                        (_, run) -> run.of(DECISIONS).consensus()),
                new CheckDefinition<>(
                        "agreement",
                        "no two decisions differ",
                        (_, run) -> run.of(DECISIONS).agreement()),
                new CheckDefinition<>(
                        "all-decided",
                        "each running node has decided",
                        (_, run) -> run.of(DECISIONS).allDecided()));
    }

    private static MetricDefinition metric(String name, Method method, Aggregate<RunningNodes> running) {
        return running.metric(
                name, MetricDefinition.Unit.COUNT, "the method " + method.getName(), nodes -> measure(method, nodes));
    }

    /// A method is written for the end of a run, so the metric has no value before that.
    private static Measurement measure(Method method, RunningNodes running) {
        if (!running.haveFinished() || !running.haveBegun() || running.count() == 0) {
            return Measurement.NONE;
        }
        return running.callWithAll(method)
                .map(result -> ((Number) result).doubleValue())
                .filter(Double::isFinite)
                .map(value -> Measurement.of(1, value))
                .orElse(Measurement.NONE);
    }
}
