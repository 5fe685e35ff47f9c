package dsim.scenarios.compile;

import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.stream.Stream;

/** The times of a scenario's faults and requests, before {@code starts-by} and {@code round-trips} postpone them. */
public final class WrittenTimes {

    private WrittenTimes() {}

    public static Stream<Duration> ofFaults(Tree.Mapping scenario) {
        return in(scenario, "faults");
    }

    public static Stream<Duration> ofRequests(Tree.Mapping scenario) {
        return in(scenario, "workload");
    }

    private static Stream<Duration> in(Tree.Mapping scenario, String section) {
        return scenario.mappingsIn(section).values().stream()
                .flatMap(entry -> entry.text("at").stream())
                .flatMap(WrittenTimes::parse);
    }

    private static Stream<Duration> parse(String time) {
        try {
            return Stream.of(ValueTypes.DURATION.parse(time));
        } catch (IllegalArgumentException e) {
            return Stream.empty(); // compiling the scenario reports the invalid time
        }
    }
}
