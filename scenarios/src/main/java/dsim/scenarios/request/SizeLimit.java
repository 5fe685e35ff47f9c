package dsim.scenarios.request;

import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Lets the time limit of a lab follow its [size][Places.Size], but never fall below the usual limit.
final class SizeLimit {

    private SizeLimit() {}

    /// The edit that fits the limit to a new size; empty if the limit fits, or comes from the user's option or file.
    static Optional<Edit> of(Request request) {
        if (request.edits().isEmpty()
                || RunLength.isSetByUser(request.allEdits())
                || !request.source().setAside().isShipped()) {
            return Optional.empty();
        }
        for (Input input : request.lab().map(Lab::inputs).orElse(ImmutableList.of())) {
            if (input.places() instanceof Places.Size size) {
                try {
                    return neededTime(request.edits(), input, size)
                            .flatMap(needed -> fitted(request, input, size, needed));
                } catch (IllegalArgumentException | ArithmeticException _) {
                    return Optional.empty(); // compiling the scenario reports the invalid value
                }
            }
        }
        return Optional.empty();
    }

    /// The time for the last size that some edits set.
    private static Optional<Duration> neededTime(List<Edit> edits, Input input, Places.Size size) {
        String suffix = ".params." + input.option().substring("--".length());
        return Streams.findLast(edits.stream().filter(edit -> edit.path().endsWith(suffix)))
                .map(edit -> size.timeFor(ValueTypes.SIZE.parse(edit.text())));
    }

    /// A saved run keeps the time that it has got for its faults, but not the time for its earlier size.
    private static Optional<Edit> fitted(Request request, Input input, Places.Size size, Duration needed) {
        List<String> ends = Splitter.on("..")
                .trimResults()
                .splitToList(request.tree().text("stop", "done-between").orElse(""));
        if (ends.size() != 2) {
            return Optional.empty();
        }
        List<Edit> earlier = request.source().edits();
        Duration forFaults = RunLength.endOfFaults(earlier);
        Duration present = ValueTypes.DURATION.parse(ends.get(1)).minus(forFaults);
        boolean isOfEarlierSize = neededTime(earlier, input, size).equals(Optional.of(present));
        Duration limit = Comparators.max(needed, isOfEarlierSize ? size.usualLimit() : present);
        if (limit.equals(present)) {
            return Optional.empty();
        }
        return Optional.of(
                Edit.ofDsim("stop.done-between=" + ends.get(0) + ".." + ValueTypes.text(limit.plus(forFaults))));
    }
}
