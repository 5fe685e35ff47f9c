package dsim.scenarios.compile.value;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;

/// The links `between: [a, b]`, or `from: a, to: b`.
///
/// @param bothWays whether the links back are included
/// @param <N> how nodes are named
public record Route<N>(N from, N to, boolean bothWays) {

    /// The error for a route from a node to itself.
    public static final String TO_ITSELF = "a node has no link to itself";

    /// The keys of a route, as part of a mapping with other keys.
    public static final class Keys<N> {
        private final Parameter<Optional<ImmutableList<N>>> between;
        private final Parameter<Optional<N>> from;
        private final Parameter<Optional<N>> to;

        public Keys(ValueType<N> nodes) {
            this.between = Parameter.of(
                    "between", ValueTypes.maybe(ValueTypes.list(nodes)), "both ends of the links, in both directions");
            this.from = Parameter.of("from", ValueTypes.maybe(nodes), "the senders, in this direction only");
            this.to = Parameter.of("to", ValueTypes.maybe(nodes), "the receivers, in this direction only");
        }

        public ImmutableList<Parameter<?>> parameters() {
            return ImmutableList.of(between, from, to);
        }

        public Optional<Route<N>> of(Values values, Tree.Mapping mapping, Scope scope) {
            Optional<ImmutableList<N>> ends = values.get(between);
            Optional<N> sender = values.get(from);
            Optional<N> receiver = values.get(to);
            if (ends.isPresent() == (sender.isPresent() || receiver.isPresent())
                    || sender.isPresent() != receiver.isPresent()) {
                return scope.refuse(mapping.place(), "expected either 'between: [a, b]', or 'from' and 'to'");
            } else if (ends.isEmpty()) {
                return Optional.of(new Route<>(sender.orElseThrow(), receiver.orElseThrow(), false));
            } else if (ends.get().size() != 2) {
                return scope.refuse(
                        mapping.keyPlace(between.name()),
                        "'between' needs two ends, not " + ends.get().size());
            }
            return Optional.of(new Route<>(ends.get().get(0), ends.get().get(1), true));
        }
    }
}
