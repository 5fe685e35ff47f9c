package dsim.scenarios.compile.value;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.Optional;

/// The type of times within the run. Times after its end are rejected.
public final class TimeType extends ValueType<Duration> {

    private final String what;

    /// Creates a type.
    ///
    /// @param what the event at that time, with its article
    public TimeType(String what) {
        super(ValueTypes.DURATION.name());
        this.what = what;
    }

    @Override
    public Optional<Duration> read(Tree tree, Scope scope) {
        Optional<Duration> time = ValueTypes.DURATION.read(tree, scope);
        return time.isPresent() && scope.isAfterEnd(time.get())
                ? scope.refuse(
                        tree.place(),
                        what + " after the end of the run at "
                                + ValueTypes.text(scope.end().orElseThrow()))
                : time;
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return ValueTypes.DURATION.schema();
    }
}
