package dsim.scenarios.compile.workload;

import com.google.common.collect.ImmutableList;
import dsim.random.Rng;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;
import java.util.function.LongSupplier;

/// The values that an argument of an action takes in the requests of a workload.
sealed interface Argument {

    /// A value, and how it is written; the text is empty if the argument is left out.
    record Choice(Object value, String yaml) {}

    Choice draw(Rng rng, LongSupplier unique);

    /// The values to validate before a run: all, or the extremes.
    ImmutableList<Choice> examples();

    /// `{one-of: [a, b]}`, or a single value.
    record OneOf(ImmutableList<Choice> examples) implements Argument {
        @Override
        public Choice draw(Rng rng, LongSupplier unique) {
            return rng.pick(examples);
        }
    }

    /// `{unique: v}`: v1, v2, and so on.
    record Unique(String prefix, Scalar<?> type) implements Argument {
        private static final long LARGEST = 9_999_999;

        @Override
        public Choice draw(Rng rng, LongSupplier unique) {
            return numbered(unique.getAsLong());
        }

        @Override
        public ImmutableList<Choice> examples() {
            return ImmutableList.of(numbered(1), numbered(LARGEST));
        }

        private Choice numbered(long number) {
            return new Choice(type.parse(prefix + number), FlowText.scalar(prefix + number, true));
        }
    }

    /// Reads an argument from an entry of the workload.
    static Optional<Argument> read(Parameter<?> parameter, Tree.Mapping entry, Scope scope) {
        if (!(entry.value(parameter.name()).orElse(null) instanceof Tree.Mapping pattern)) {
            return parameter
                    .read(entry, scope)
                    .map(value -> new OneOf(ImmutableList.of(new Choice(
                            value,
                            entry.value(parameter.name()).map(FlowText::of).orElse("")))));
        } else if (pattern.entries().size() == 1 && pattern.value("one-of").isPresent()) {
            return oneOf(parameter.type(), pattern.value("one-of").get(), scope);
        } else if (pattern.entries().size() == 1 && pattern.text("unique").isPresent()) {
            return parameter.type() instanceof Scalar<?> type
                    ? Optional.of(new Unique(pattern.text("unique").get(), type))
                    : scope.refuse(pattern.place(), "'unique' needs an argument that is a text or a number");
        }
        return scope.refuse(pattern.place(), "expected a value, {one-of: [a, b]} or {unique: v}");
    }

    private static Optional<Argument> oneOf(ValueType<?> type, Tree tree, Scope scope) {
        if (!(tree instanceof Tree.Listing list) || list.items().isEmpty()) {
            return scope.refuse(tree.place(), "'one-of' needs a list of at least one value, such as [a, b]");
        }
        ImmutableList<Choice> choices = list.items().stream()
                .flatMap(item -> type.read(item, scope).map(value -> new Choice(value, FlowText.of(item))).stream())
                .collect(ImmutableList.toImmutableList());
        return choices.size() == list.items().size() ? Optional.of(new OneOf(choices)) : Optional.empty();
    }
}
