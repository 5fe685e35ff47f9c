package dsim.scenarios.compile;

import dsim.scenarios.model.Group;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.Parameter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A limit on how long the actors of a group wait.
///
/// @param path the path of its parameter, whose name ends in `-within`
public record Timeout(String path, Duration length) {

    public static List<Timeout> of(Group group) {
        return in(group.program().config(), "nodes." + group.name() + ".params.");
    }

    /// Whether the name or the path of a parameter marks it as a timeout.
    public static boolean isName(String parameter) {
        return parameter.endsWith("-within");
    }

    private static List<Timeout> in(Object config, String prefix) {
        List<Timeout> timeouts = new ArrayList<>();
        for (RecordComponent component : config.getClass().getRecordComponents()) {
            String name = Parameter.nameOf(component);
            if (ConfigSchema.isNested(component)) {
                timeouts.addAll(in(value(component, config), prefix));
            } else if (isName(name) && value(component, config) instanceof Duration length) {
                timeouts.add(new Timeout(prefix + name, length));
            }
        }
        return timeouts;
    }

    private static Object value(RecordComponent component, Object config) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        try {
            return accessor.invoke(config);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot read the parameter " + component.getName(), e);
        }
    }

    /// Whether a timer has run for this time, allowing for a clock that drifts by up to 1000 ppm.
    public boolean lasts(long nanos) {
        return Math.abs(nanos - length.toNanos()) <= length.toNanos() / 1000;
    }
}
