package dsim.scenarios.python;

import com.google.common.collect.ImmutableList;
import java.util.LinkedHashMap;
import java.util.Map;

/** The rules of {@code watch:} that have matched no line of their group in a run. */
public final class IdleRules {

    private record Rule(String group, WatchRule rule) {}

    private final Map<Rule, NearestLines> idle = new LinkedHashMap<>();

    /** Adds the rules of a group, before the run. */
    public void add(String group, PythonConfig config) {
        config.watch().forEach(rule -> idle.put(new Rule(group, rule), new NearestLines(rule.line(), 1)));
    }

    void onLine(String group, WatchRule rule, String line, boolean matches) {
        NearestLines nearest = idle.get(new Rule(group, rule));
        if (matches) {
            idle.remove(new Rule(group, rule));
        } else if (nearest != null) {
            nearest.offer(line);
        }
    }

    /** One for each rule. */
    public ImmutableList<String> warnings() {
        return idle.entrySet().stream()
                .map(each -> "the watch rule '" + each.getKey().rule.line() + "' matched no line of group "
                        + each.getKey().group + each.getValue().clause())
                .collect(ImmutableList.toImmutableList());
    }
}
