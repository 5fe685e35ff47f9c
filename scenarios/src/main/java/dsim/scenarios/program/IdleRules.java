package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The rules of {@code watch:} that have matched no line in a run. */
public final class IdleRules {

    private record Rule(String group, WatchRule rule) {}

    private final Map<Rule, NearestLines> idle = new LinkedHashMap<>();

    /** Adds the rules of a group, before the run. */
    public void add(String group, ProgramSettings config) {
        config.watch().forEach(rule -> idle.put(new Rule(group, rule), new NearestLines(rule.line(), 1)));
    }

    /** Groups may share a list of rules of which each uses a part, such as readers and writers. */
    void onMatch(String group, WatchRule rule, ProgramSettings.Edition edition) {
        idle.keySet()
                .removeIf(each -> each.rule.equals(rule)
                        && (each.group.equals(group) || edition != ProgramSettings.Edition.FIRST));
    }

    void onMiss(String group, WatchRule rule, String line) {
        Optional.ofNullable(idle.get(new Rule(group, rule))).ifPresent(nearest -> nearest.offer(line));
    }

    /** One for each rule. */
    public ImmutableList<String> warnings() {
        return idle.entrySet().stream()
                .map(each -> "the watch rule '" + each.getKey().rule.line() + "' matched no line of group "
                        + each.getKey().group + each.getValue().clause())
                .collect(ImmutableList.toImmutableList());
    }
}
