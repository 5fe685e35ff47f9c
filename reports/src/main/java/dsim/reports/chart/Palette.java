package dsim.reports.chart;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Numbers the looks in a figure, so that a reader can compare two figures. A shipped name has the same number in all
/// figures. Any other name takes the next number that is free in its figure.
public enum Palette {
    ELECTIONS("bully", "ring", "chang-roberts", "bully+probes", "ring+probes"),
    ATTACHMENT_RULES("top-half", "preferential", "uniform", "top-half-exclusive", "capped-random", "everybody"),
    ROLES("leader", "master"),
    /// The faults that a timeline draws as marks. A crash is the cross.
    FAULT_MARKS("heal", "pause", "restart", "clock", "power-loss", "crash"),
    /// The faults that a timeline draws as bars.
    FAULT_BARS("partition", "cut", "loss", "slow", "duplicate", "reorder");

    private final ImmutableList<String> shipped;

    Palette(String... shipped) {
        this.shipped = ImmutableList.copyOf(shipped);
    }

    /// Returns the number of a name's look, from 0.
    ///
    /// @param inFigure all names in the figure, including this name
    public int numberOf(String name, List<String> inFigure) {
        if (fixedNumber(name) >= 0) {
            return fixedNumber(name);
        }
        List<Integer> taken = inFigure.stream().map(this::fixedNumber).toList();
        List<String> others = inFigure.stream()
                .filter(each -> fixedNumber(each) < 0)
                .distinct()
                .toList();
        return IntStream.range(0, inFigure.size())
                .filter(number -> !taken.contains(number))
                .toArray()[others.indexOf(name)];
    }

    /// Reports write Chang–Roberts where scenarios write chang-roberts.
    private int fixedNumber(String name) {
        return shipped.indexOf(name.toLowerCase(Locale.ROOT).replace('–', '-'));
    }
}
