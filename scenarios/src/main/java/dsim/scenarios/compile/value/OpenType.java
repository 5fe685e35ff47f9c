package dsim.scenarios.compile.value;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;

/// The type of values that depend on another value. They are kept as trees until that value is known.
public final class OpenType extends ValueType<Tree> {

    private final ImmutableList<String> types;

    /// Creates a type.
    ///
    /// @param types the possible types, as named by JSON Schema
    public OpenType(String... types) {
        super("a value");
        this.types = ImmutableList.copyOf(types);
    }

    @Override
    public Optional<Tree> read(Tree tree, Scope scope) {
        return Optional.of(tree);
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return Json.object("type", types.size() == 1 ? types.getFirst() : types);
    }
}
