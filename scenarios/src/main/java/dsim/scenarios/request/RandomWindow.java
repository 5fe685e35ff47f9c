package dsim.scenarios.request;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Keeps the random faults of a run when dsim moves its end. By default, the window of `chaos` follows the end, so dsim
/// writes the window into the scenario. Such an edit is called a pin.
public final class RandomWindow {

    private static final String FROM = "chaos.from";
    private static final String TO = "chaos.to";
    static final ImmutableList<String> BOUNDS = ImmutableList.of(FROM, TO);

    private RandomWindow() {}

    /// The pins that give a scenario with a moved end the window that it had before.
    public static List<Edit> pins(Scenario before, ScenarioDraft moved) {
        if (before.chaos().isEmpty()) {
            return List.of();
        }
        Chaos wanted = before.chaos().get();
        Optional<Edit> to = pin(TO, Chaos::to, wanted, moved);
        ScenarioDraft withTo = to.map(pin -> moved.with(TO, pin.text())).orElse(moved);
        return Stream.concat(to.stream(), pin(FROM, Chaos::from, wanted, withTo).stream())
                .toList();
    }

    private static Optional<Edit> pin(String path, Function<Chaos, Duration> bound, Chaos wanted, ScenarioDraft moved) {
        Duration time = bound.apply(wanted);
        return moved.compile()
                .flatMap(Scenario::chaos)
                .map(bound)
                .filter(now -> !now.equals(time))
                .map(_ -> Edit.ofDsim(path + "=" + ValueTypes.text(time)));
    }

    /// Whether an edit sets or removes a pin.
    static boolean isPin(Edit edit) {
        return edit.author() == Edit.Author.DSIM && BOUNDS.contains(edit.path());
    }

    /// The edits that remove the earlier pins, if the user now sets a value from which the window follows.
    static List<Edit> releases(List<Edit> earlier, List<Edit> further) {
        boolean movesWindow = further.stream()
                .filter(edit -> edit.author() == Edit.Author.USER)
                .anyMatch(edit -> RunLength.isSetBy(edit)
                        || List.of(FROM, TO, "chaos.storm").contains(edit.path()));
        return movesWindow
                ? withoutOutdatedPins(earlier).stream()
                        .filter(RandomWindow::isPin)
                        .map(pin -> Edit.ofDsim(pin.path() + "="))
                        .toList()
                : List.of();
    }

    /// Leaves out the pins that a later edit has replaced or removed, and their removals.
    static ImmutableList<Edit> withoutOutdatedPins(List<Edit> edits) {
        List<Edit> kept = new ArrayList<>();
        for (Edit edit : edits) {
            kept.removeIf(earlier -> isPin(earlier) && earlier.isWithin(edit.path()));
            if (!isPin(edit) || !edit.text().isEmpty()) {
                kept.add(edit);
            }
        }
        return ImmutableList.copyOf(kept);
    }
}
