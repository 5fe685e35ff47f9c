package dsim.scenarios.compile;

import com.google.common.collect.Comparators;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Start;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The key {@code starts-by}, which lets a time in a scenario wait for a group that has grown. */
final class StartsBy {

    static final Parameter<Optional<Duration>> KEY = Parameter.of(
            "starts-by",
            ValueTypes.maybe(ValueTypes.DURATION),
            "the time by which all groups should have started; if they need longer, a request or 'done-between' waits that much longer");

    private StartsBy() {}

    /** How much longer than expected the groups need to start. A node with a start time of its own is meant to be late, and does not count. */
    static Duration delay(Optional<Duration> expected, List<Group> groups) {
        return expected.stream()
                .flatMap(time -> groups.stream().map(group -> lastStart(group).minus(time)))
                .reduce(Duration.ZERO, Comparators::max);
    }

    private static Duration lastStart(Group group) {
        return new Start(group.start().at(), group.start().every())
                .of(group.count().orElse(1) - 1);
    }
}
