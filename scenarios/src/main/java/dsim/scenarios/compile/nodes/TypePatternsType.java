package dsim.scenarios.compile.nodes;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.program.LinePattern;
import dsim.scenarios.program.TypePatterns;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Tree;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Reads the value of `message-type`: one pattern with a group, or a mapping from types to patterns.
final class TypePatternsType extends ValueType<TypePatterns> {

    private static final Scalar<LinePattern> WITH_GROUP = WatchFormat.PATTERN.where(TypePatternsType::requireGroup);

    TypePatternsType() {
        super("a regular expression, or a mapping from types to patterns");
    }

    private static LinePattern requireGroup(LinePattern pattern) {
        checkArgument(
                pattern.groups() > 0, pattern.problem().orElse("mark the type with parentheses, as in 'kind=(\\w+)'"));
        return pattern;
    }

    @Override
    public Optional<TypePatterns> read(Tree tree, Scope scope) {
        if (tree instanceof Tree.Mapping mapping) {
            return byName(mapping, scope);
        }
        return tree instanceof Tree.Leaf
                ? WITH_GROUP.read(tree, scope).map(TypePatterns.ByGroup::new)
                : refuse(tree, scope);
    }

    private static Optional<TypePatterns> byName(Tree.Mapping mapping, Scope scope) {
        Map<String, LinePattern> patterns = new LinkedHashMap<>();
        mapping.entries()
                .forEach(
                        (type, entry) -> pattern(type, entry, scope).ifPresent(pattern -> patterns.put(type, pattern)));
        return patterns.size() == mapping.entries().size()
                ? Optional.of(new TypePatterns.ByName(ImmutableMap.copyOf(patterns)))
                : Optional.empty();
    }

    private static Optional<LinePattern> pattern(String type, Tree.Mapping.Entry entry, Scope scope) {
        if (!type.matches("[A-Za-z]\\w{0,31}")) {
            return scope.refuse(
                    entry.key(),
                    "a type is one word of up to 32 letters, digits and underscores that begins with a letter. Write it"
                            + " before its pattern, as in {ELECTION: 'kind=1'}");
        }
        Optional<LinePattern> pattern = WatchFormat.PATTERN.read(entry.value(), scope);
        pattern.ifPresent(read -> WatchFormat.warnIfLiteral(read, entry.value().place(), scope));
        return pattern;
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return Json.anyOf(
                WITH_GROUP.schema(),
                Json.object("type", "object", "additionalProperties", WatchFormat.PATTERN.schema()));
    }
}
