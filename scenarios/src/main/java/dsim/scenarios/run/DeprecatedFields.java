package dsim.scenarios.run;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.document.Section;
import dsim.document.Value;

/** The deprecated JSON fields of a run. */
final class DeprecatedFields {

    private DeprecatedFields() {}

    static Section of(RunResult result) {
        return new Value.Fields(() -> ImmutableMap.of(
                        "faults",
                                Lists.transform(
                                        result.ledger().lines(), line -> ImmutableMap.of("touched", line.affected())),
                        "metrics", metrics(result)))
                .asSection();
    }

    private static ImmutableMap<String, ?> metrics(RunResult result) {
        Measured count = result.metrics().get("election.count");
        return count == null || !count.parts().containsKey("leaderless")
                ? ImmutableMap.of()
                : ImmutableMap.of(
                        "election.count",
                        ImmutableMap.of("begun", part(count, "leaderless"), "held", part(count, "elections")));
    }

    private static long part(Measured count, String name) {
        return count.parts().getOrDefault(name, 0.0).longValue();
    }
}
