package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import dsim.actor.Role;
import dsim.live.Deadlines;
import dsim.trace.TraceEvent;
import dsim.wire.Wire;
import java.util.Optional;
import java.util.function.Function;

/** @deprecated use {@link dsim.algorithm.Algorithm} */
@Deprecated(since = "0.2.0")
public interface Algorithm<M, T> {

    String name();

    String summary();

    default String example() {
        return "nodes: {p: {run: " + name() + ", count: 7}}";
    }

    default ImmutableList<Field<?>> parameters() {
        return ImmutableList.of();
    }

    default ImmutableList<Field<?>> shared() {
        return ImmutableList.of();
    }

    default ImmutableList<IdentityField> identity() {
        return ImmutableList.of();
    }

    default ImmutableList<ActionKind<M>> actions() {
        return ImmutableList.of();
    }

    default ImmutableList<Check> checks() {
        return ImmutableList.of();
    }

    default ImmutableList<Measure> measures() {
        return ImmutableList.of();
    }

    default ImmutableList<RoleKind> roles() {
        return ImmutableList.of();
    }

    Wire<M> wire(Values params);

    default boolean listens() {
        return true;
    }

    default Deadlines deadlines(Values params) {
        return Deadlines.DEFAULT;
    }

    default boolean isServer() {
        return false;
    }

    Role<M, T> role(GroupSetup setup);

    default void verify(Group group) {}

    default ImmutableList<String> theory(Scenario scenario, Group group) {
        return ImmutableList.of();
    }

    default Function<TraceEvent, Optional<String>> narration() {
        return event -> Optional.empty();
    }
}
