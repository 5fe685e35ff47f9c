package dsim.scenarios.request;

import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rule for the length of a run: after the last added fault, it gets its usual length, so that the nodes can notice
/// and recover.
public final class RunLength {

    /// A partition shows only when a message meets it, and an idle client may be silent for a minute.
    private static final Duration LASTING_PARTITION_MIN = Duration.ofSeconds(90);

    private RunLength() {}

    public static boolean isSetBy(Edit edit) {
        return edit.isWithin("stop") && !edit.path().matches("stop\\.(max-events|recheck|starts-by|round-trips)");
    }

    static boolean isSetByUser(List<Edit> edits) {
        return edits.stream().anyMatch(edit -> edit.author() == Edit.Author.USER && isSetBy(edit));
    }

    static List<ShortFault> faults(List<Edit> edits) {
        return edits.stream().flatMap(edit -> edit.fault().stream()).toList();
    }

    /// The edit that lengthens a run for new faults; empty if there are none, or if the user has set the end.
    ///
    /// @param earlier the edits of a saved run, for whose faults the scenario has been lengthened already
    static Optional<Edit> laterEnd(Tree.Mapping scenario, List<Edit> earlier, List<Edit> added) {
        List<Edit> all = ImmutableList.copyOf(Iterables.concat(earlier, added));
        if (faults(added).isEmpty()
                || isSetByUser(all)
                || !(scenario.value("stop").orElse(null) instanceof Tree.Mapping stop)
                || stop.value("when").isPresent()) {
            return Optional.empty();
        }
        boolean awaitsMessage = stop.value("at").isEmpty()
                && faults(all).stream()
                        .anyMatch(fault -> fault.option() == ShortOption.PARTITION
                                && fault.lasting().isEmpty());
        Duration least = awaitsMessage ? LASTING_PARTITION_MIN : Duration.ZERO;
        return movedEnd(stop, end -> endOfFaults(all).plus(Comparators.max(end.minus(endOfFaults(earlier)), least)));
    }

    /// The edit that takes back the lengthening for the faults of a saved run.
    static Optional<Edit> usualEnd(Tree.Mapping scenario, List<Edit> earlier) {
        return scenario.mapping("stop")
                .filter(_ -> earlier.stream().anyMatch(RunLength::isSetBy))
                .flatMap(stop -> movedEnd(stop, end -> end.minus(endOfFaults(earlier))));
    }

    /// The edit that moves each time of a scenario's `stop`; empty if the end has no valid time.
    public static Optional<Edit> movedEnd(Tree.Mapping stop, UnaryOperator<Duration> move) {
        String key = keyOfEnd(stop);
        try {
            return Optional.of(Edit.ofDsim(Splitter.on("..")
                    .trimResults()
                    .splitToStream(stop.text(key).orElse(""))
                    .map(end -> ValueTypes.text(move.apply(ValueTypes.DURATION.parse(end))))
                    .collect(Collectors.joining("..", "stop." + key + "=", ""))));
        } catch (IllegalArgumentException | ArithmeticException _) {
            return Optional.empty(); // compiling the scenario reports the invalid end, or the fault after the end
        }
    }

    private static String keyOfEnd(Tree.Mapping stop) {
        return Stream.of("at", "done-between")
                .filter(key -> stop.value(key).isPresent())
                .findFirst()
                .orElse("at-least");
    }

    /// Whether the earliest end that a scenario states is valid, and lies before a time.
    static boolean mayEndBefore(Tree.Mapping scenario, Duration time) {
        if (!(scenario.value("stop").orElse(null) instanceof Tree.Mapping stop)) {
            return false;
        }
        String earliest = Splitter.on("..")
                .trimResults()
                .splitToList(stop.text(keyOfEnd(stop)).orElse(""))
                .getFirst();
        try {
            return ValueTypes.DURATION.parse(earliest).compareTo(time) < 0;
        } catch (IllegalArgumentException _) {
            return false; // compiling the scenario reports an invalid end
        }
    }

    static Edit endAt(Duration time) {
        return Edit.ofDsim("stop.at=" + ValueTypes.text(time));
    }

    static Duration endOfFaults(List<Edit> edits) {
        return faults(edits).stream().map(FaultPlan::end).reduce(Duration.ZERO, Comparators::max);
    }
}
