package dsim.scenarios.request;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Lets the time limit of a lab grow with its {@linkplain Places.Size size}. The limit never shrinks. */
final class SizeLimit {

    private static final double GIBIBYTE = 1 << 30;

    private SizeLimit() {}

    /** The edit that raises the limit; empty if the limit suffices, or if the user has set the end. */
    static Optional<Edit> longer(Request request) {
        if (request.edits().isEmpty() || RunLength.isSetByUser(request.allEdits())) {
            return Optional.empty();
        }
        for (Input input : request.lab().map(Lab::inputs).orElse(ImmutableList.of())) {
            if (input.places() instanceof Places.Size size) {
                String suffix = ".params." + input.option().substring("--".length());
                return request.edits().stream()
                        .filter(edit -> edit.path().endsWith(suffix))
                        .reduce((earlier, later) -> later)
                        .flatMap(edit -> longer(request.tree(), size, edit.text()));
            }
        }
        return Optional.empty();
    }

    private static Optional<Edit> longer(Tree.Mapping scenario, Places.Size size, String bytes) {

        List<String> ends = Splitter.on("..")
                .trimResults()
                .splitToList(scenario.text("stop", "done-between").orElse(""));
        try {
            long hours = (long) Math.ceil(ValueTypes.SIZE.parse(bytes)
                    / GIBIBYTE
                    * size.limitPerGibibyte().toHours());
            return ends.size() == 2 && Duration.ofHours(hours).compareTo(ValueTypes.DURATION.parse(ends.get(1))) > 0
                    ? Optional.of(Edit.ofDsim("stop.done-between=" + ends.get(0) + ".." + hours + "h"))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // compiling the scenario reports the invalid value
        }
    }
}
