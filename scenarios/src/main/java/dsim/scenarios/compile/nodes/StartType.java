package dsim.scenarios.compile.nodes;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.document.Numbers;
import dsim.scenarios.compile.value.TimeType;
import dsim.scenarios.model.Start;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The type of a group's `start`: a time, or a mapping that may name single nodes, as in `{every: 1s, p3: 20s}`.
public final class StartType extends ValueType<Start> {

    static final String KEY = "start";

    private static final Parameter<Duration> AT =
            Parameter.of("at", ValueTypes.DURATION, "0s", "start time of the first node");
    private static final Parameter<Duration> EVERY =
            Parameter.of("every", ValueTypes.DURATION, "0s", "time between the starts of two nodes");
    private static final Parameters KEYS = Parameters.of(AT, EVERY);
    private static final Pattern PATH = Pattern.compile("nodes\\.([^.]+)\\.start(\\.at)?");

    private final String group;
    private final int count;

    private StartType(String group, int count) {
        super("a time such as 20s, or a mapping such as {at: 0s}");
        this.group = group;
        this.count = count;
    }

    /// The key `start` of a group with this number of numbered nodes.
    static Parameter<Start> of(String group, int count) {
        return Parameter.of(KEY, new StartType(group, count), "{}", "when the nodes start");
    }

    /// Rewrites `start: 20s` as `start: {at: 20s}`, so that an override of another key of `start` keeps the time.
    public static void expand(Tree.Mapping scenario) {
        for (Tree.Mapping group : scenario.mappingsIn("nodes").values()) {
            if (group.value(KEY).orElse(null) instanceof Tree.Leaf time && !time.isNothing()) {
                Tree.Mapping start = new Tree.Mapping(time.place());
                start.put(AT.name(), time.place(), time);
                group.put(KEY, group.keyPlace(KEY), start);
            }
        }
    }

    /// The keys that `nodes.p3.start` stands for if p3 is a member of a group; empty for any other path.
    public static Optional<List<String>> keysOfMember(String path, Tree.Mapping scenario) {
        Matcher matcher = PATH.matcher(path);
        Set<String> groups = scenario.mappingsIn("nodes").keySet();
        if (!matcher.matches() || groups.contains(matcher.group(1))) {
            return Optional.empty();
        }
        String node = matcher.group(1);
        return groups.stream()
                .filter(group -> number(node, group).isPresent())
                .max(Comparator.comparingInt(String::length))
                .map(group -> List.of("nodes", group, KEY, node));
    }

    /// The number in the name of a group's member; empty for any other name.
    static Optional<Integer> number(String node, String group) {
        return Optional.of(node)
                .filter(name -> name.startsWith(group))
                .map(name -> name.substring(group.length()))
                .filter(digits -> digits.matches("[1-9][0-9]{0,8}"))
                .map(Integer::parseInt);
    }

    @Override
    public Optional<Start> read(Tree tree, Scope scope) {
        if (tree instanceof Tree.Leaf) {
            return ValueTypes.DURATION.read(tree, scope).map(at -> new Start(at, Duration.ZERO));
        }
        if (!(tree instanceof Tree.Mapping mapping)) {
            return refuse(tree, scope);
        }
        Map<Integer, Parameter<Duration>> members = new LinkedHashMap<>();
        for (String key : mapping.entries().keySet()) {
            Optional<Integer> number = number(key, group);
            if (number.isPresent() && number.get() > count) {
                return scope.refuse(
                        mapping.keyPlace(key),
                        "unknown node '" + key + "': the group has " + Numbers.counted(Math.max(1, count), "node"));
            }
            number.ifPresent(each ->
                    members.put(each - 1, Parameter.of(key, new TimeType("a start"), "start time of this node")));
        }
        return RecordType.of(
                        name(),
                        KEYS.and(ImmutableList.copyOf(members.values())),
                        values -> new Start(
                                values.get(AT),
                                values.get(EVERY),
                                ImmutableMap.copyOf(Maps.transformValues(members, values::get))))
                .read(tree, scope);
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return Json.anyOf(
                ValueTypes.DURATION.schema(),
                ImmutableMap.<String, Object>builder()
                        .putAll(KEYS.schema())
                        .put("patternProperties", Json.object("^.+[0-9]$", ValueTypes.DURATION.schema()))
                        .buildOrThrow());
    }
}
