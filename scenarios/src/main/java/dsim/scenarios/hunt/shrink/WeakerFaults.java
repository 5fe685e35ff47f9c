package dsim.scenarios.hunt.shrink;

import static dsim.scenarios.hunt.shrink.DraftEntries.FAULTS;
import static dsim.scenarios.hunt.shrink.DraftEntries.MILLI;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The step of shrinking that makes each fault shorter and weaker, and applies it to fewer nodes.
///
/// @param best supplies the smallest failing scenario so far
/// @param fails runs a candidate, which becomes the smallest scenario if it fails alike
record WeakerFaults(Supplier<ScenarioDraft> best, Predicate<ScenarioDraft> fails) {

    /// Numbers that say how strong a fault is, with their units.
    private static final Pattern INTENSITY = Pattern.compile("(-?)([0-9]+)(%|ms|)");

    void shrink() {
        for (int i = 0; i < best.get().list(FAULTS).size(); i++) {
            shorten(i);
            Tree.Mapping fault = (Tree.Mapping) best.get().list(FAULTS).get(i);
            for (String kind : ImmutableList.copyOf(fault.entries().keySet())) {
                Tree value = fault.value(kind).orElseThrow();
                String path = FAULTS + "[" + i + "]." + kind;
                removeNames(path, value);
                if (value instanceof Tree.Mapping mapping) {
                    DraftEntries.kindOf(fault)
                            .strengthKeys()
                            .forEach(key -> mapping.text(key).ifPresent(text -> weaken(path + "." + key, text)));
                }
            }
        }
    }

    /// Removes nodes from the lists of a fault.
    private void removeNames(String path, Tree value) {
        if (value instanceof Tree.Mapping mapping) {
            mapping.entries().forEach((key, entry) -> removeNames(path + "." + key, entry.value()));
        } else if (value instanceof Tree.Listing listing) {
            for (int i = 0; i < listing.items().size(); i++) {
                removeNames(path + "[" + i + "]", listing.items().get(i));
            }
            ScenarioDraft draft = best.get();
            ListMinimizer.minimal(
                    listing.items(),
                    left -> !left.isEmpty()
                            && left.size() < listing.items().size()
                            && fails.test(draft.with(
                                    path,
                                    left.size() == 1
                                            ? FlowText.of(left.getFirst())
                                            : FlowText.of(Tree.Listing.of(value.place(), left)))));
        }
    }

    private void shorten(int fault) {
        long nanos =
                DraftEntries.duration(best.get().list(FAULTS).get(fault), "for").orElse(0L);
        while (nanos >= 2 * MILLI) {
            nanos = rounded(nanos / 2);
            if (!fails.test(best.get().with(FAULTS + "[" + fault + "].for", Quantity.DURATION.text(nanos)))) {
                return;
            }
        }
    }

    /// Two digits, whole milliseconds.
    private static long rounded(long nanos) {
        long unit = MILLI;
        while (nanos / unit >= 100) {
            unit *= 10;
        }
        return Math.max(MILLI, nanos / unit * unit);
    }

    private void weaken(String path, String text) {
        Matcher number = INTENSITY.matcher(text);
        if (number.matches()) {
            long size = Long.parseLong(number.group(2)) / 2;
            while (size >= 1 && fails.test(best.get().with(path, number.group(1) + size + number.group(3)))) {
                size /= 2;
            }
        }
    }
}
