package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.document.Status;
import dsim.scenarios.hunt.Evidence;
import dsim.scenarios.program.Duty;
import dsim.scenarios.run.seeds.RunSummary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/// Converts the parts of a [GradedRun] that its summary lacks to JSON and back. Only the build that wrote a journal
/// reads it.
final class RunDetails {

    private RunDetails() {}

    static ImmutableMap<String, Object> json(GradedRun run) {
        return ImmutableMap.of(
                "lack", run.evidence().lack(),
                "calm", run.evidence().isCalm(),
                "endings", Maps.transformValues(run.evidence().endings(), Enum::name),
                "notes",
                        run.notes().entrySet().stream()
                                .collect(ImmutableMap.toImmutableMap(
                                        note -> note.getKey().name(), Map.Entry::getValue)),
                "unpassed", Lists.transform(run.unpassed(), RunDetails::json),
                "duties", Lists.transform(run.duties(), Duty::json),
                "idleRules", run.idleRules());
    }

    private static ImmutableMap<String, Object> json(CheckResult check) {
        return ImmutableMap.of(
                "check", check.id().check(),
                "name", check.name(),
                "kind", check.kind().name(),
                "status", check.status().name(),
                "says", check.says());
    }

    static GradedRun parse(RunSummary summary, Map<?, ?> json) {
        return new GradedRun(
                summary,
                new Evidence(
                        (String) member(json, "lack"),
                        (Boolean) member(json, "calm"),
                        map(json, "endings", node -> node, Evidence.FinalState::valueOf)),
                map(json, "notes", GradedRun.Note::valueOf, text -> text),
                list(json, "unpassed", each -> check((Map<?, ?>) each)),
                list(json, "duties", each -> Duty.parse((Map<?, ?>) each)),
                list(json, "idleRules", String.class::cast));
    }

    private static CheckResult check(Map<?, ?> json) {
        return new CheckResult(
                Duty.Id.ofCheck(((Number) member(json, "check")).intValue()),
                (String) member(json, "name"),
                CheckResult.Kind.valueOf((String) member(json, "kind")),
                Status.valueOf((String) member(json, "status")),
                (String) member(json, "says"));
    }

    private static Object member(Map<?, ?> json, String name) {
        return Objects.requireNonNull(json.get(name), name);
    }

    private static <T> ImmutableList<T> list(Map<?, ?> json, String name, Function<Object, T> item) {
        return ((List<?>) member(json, name)).stream().map(item).collect(ImmutableList.toImmutableList());
    }

    private static <K, V> ImmutableMap<K, V> map(
            Map<?, ?> json, String name, Function<String, K> key, Function<String, V> value) {
        ImmutableMap.Builder<K, V> map = ImmutableMap.builder();
        ((Map<?, ?>) member(json, name)).forEach((k, v) -> map.put(key.apply((String) k), value.apply((String) v)));
        return map.buildOrThrow();
    }
}
