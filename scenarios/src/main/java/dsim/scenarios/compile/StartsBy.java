package dsim.scenarios.compile;

import com.google.common.collect.Comparators;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Start;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The key {@code starts-by}, which lets a time in a scenario wait for a group that has grown. */
final class StartsBy {

    static final Parameter<Optional<Duration>> KEY = Parameter.of(
            "starts-by",
            ValueTypes.maybe(ValueTypes.DURATION),
            "the time by which all groups should have started; if they need longer, a request, 'done-between' or 'at-least' waits that much longer");

    private StartsBy() {}

    /** How long a request waits. A node with a start time of its own is meant to be late, so the request does not wait for it. */
    static Duration delayOfRequest(Optional<Duration> expected, List<Group> groups) {
        return delay(
                expected,
                groups.stream()
                        .map(group -> new Start(
                                        group.start().at(), group.start().every())
                                .of(group.count().orElse(1) - 1)));
    }

    /** How long the end of the run waits. It waits for every node. */
    static Duration delayOfEnd(Optional<Duration> expected, List<Group> groups) {
        return delay(
                expected,
                groups.stream().flatMap(group -> Arrays.stream(group.places()).mapToObj(group.start()::of)));
    }

    private static Duration delay(Optional<Duration> expected, Stream<Duration> starts) {
        return expected.map(time -> starts.reduce(time, Comparators::max).minus(time))
                .orElse(Duration.ZERO);
    }
}
