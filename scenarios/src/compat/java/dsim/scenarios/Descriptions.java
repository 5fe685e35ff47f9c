package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithm.GroupContext;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.Param;
import dsim.scenarios.PackedValues.Packed;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.function.Function;
import java.util.function.Supplier;

/** Describes the deprecated algorithms, checks and measures in the current terms. */
@SuppressWarnings("deprecation") // adapts the deprecated types
record Descriptions(PackedValues values, Supplier<Scenario> scenario) {

    private static final Aggregate<SharedViews> VIEWS = new Aggregate<>(() -> new SharedViews(new Views()));

    private record SharedViews(Views views) implements TraceSink {

        @Override
        public void on(TraceEvent event) {
            views.all().forEach(view -> view.on(event));
        }
    }

    /** Stands for the message type, which a deprecated algorithm does not name: its wire encodes the messages. */
    private record AnyMessage() {}

    /** The first {@link IdentityField}, which a scenario gives as a plain number or range. */
    record Identity(
            @Param(value = "identifies a node", min = "0", max = "1000000000000000000")
            long id) {}

    @SuppressWarnings("unchecked") // the class is never used to cast a message
    <M, T> dsim.algorithm.Algorithm<Packed, M, T> of(Algorithm<M, T> algorithm) {
        Function<Packed, Values> params = config -> values.read(algorithm.parameters(), config);
        dsim.algorithm.Algorithm.Builder<Packed, M, T> described = dsim.algorithm.Algorithm.named(
                algorithm.name(),
                Packed.class,
                (Class<M>) AnyMessage.class,
                group -> algorithm.role(new GroupSetup(
                        group.group(), group.groups(), identities(algorithm, group), params.apply(group.config()))));
        described
                .summary(algorithm.summary())
                .transport(config -> algorithm.wire(params.apply(config)).asTransport())
                .narrator(algorithm::narration)
                .theory(run -> run.groups().stream()
                        .map(group -> new Group(group.name(), group.nodes(), params.apply(group.config())))
                        .flatMap(group -> algorithm.theory(scenario.get(), group).stream())
                        .collect(ImmutableList.toImmutableList()));
        if (!algorithm.identity().isEmpty()) {
            described.identity(Identity.class);
        }
        algorithm.roles().forEach(role -> described.role(role.name(), role.doc(), role.tracker()));
        for (ActionKind<M> action : algorithm.actions()) {
            described.action(
                    action.name(),
                    action.doc(),
                    Packed.class,
                    arguments -> action.message().apply(values.read(action.arguments(), arguments)));
        }
        return completed(described, algorithm.checks(), algorithm.measures());
    }

    private static ImmutableMap<Address, ImmutableMap<String, Long>> identities(
            Algorithm<?, ?> algorithm, GroupContext<Packed> group) {
        ImmutableMap.Builder<Address, ImmutableMap<String, Long>> identities = ImmutableMap.builder();
        for (Address node : group.allNodes()) {
            if (group.identities().get(node) instanceof Identity identity) {
                identities.put(node, ImmutableMap.of(algorithm.identity().get(0).name(), identity.id()));
            }
        }
        return identities.buildOrThrow();
    }

    /** An algorithm that does nothing but offer checks and measures. */
    dsim.algorithm.Algorithm<?, ?, ?> offering(String name, Iterable<Check> checks, Iterable<Measure> measures) {
        return completed(
                dsim.algorithm.Algorithm.named(
                        name, Packed.class, AnyMessage.class, (group, context) -> (from, message) -> {}),
                checks,
                measures);
    }

    private <M, T> dsim.algorithm.Algorithm<Packed, M, T> completed(
            dsim.algorithm.Algorithm.Builder<Packed, M, T> described,
            Iterable<Check> checks,
            Iterable<Measure> measures) {
        for (Check check : checks) {
            described.check(check.name(), check.doc(), run -> check.condition().apply(scenario.get()));
        }
        for (Measure measure : measures) {
            described.metric(new MetricDefinition(
                    measure.name(),
                    measure.doc(),
                    MetricDefinition.Unit.valueOf(measure.unit().name()),
                    run -> measure.metric().apply(run.of(VIEWS).views())));
        }
        return described.build();
    }
}
