package dsim.reports.chart;

import com.google.common.collect.ImmutableList;
import dsim.document.Axis;
import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// The range and the ticks of an axis. Linear axes have steps of 1, 2 or 5 times a power of ten; logarithmic axes have
/// ticks at powers of ten, and at 2 and 5 times these if there is space.
///
/// @param isLog whether the axis is logarithmic
/// @param low the lower end of the axis
/// @param high the upper end of the axis, above low
/// @param labelled the ticks with labels
/// @param small the ticks without labels
record Ticks(boolean isLog, double low, double high, ImmutableList<Tick> labelled, ImmutableList<Double> small) {

    private static final int LABELS_MAX = 8;

    /// The share of an axis that a label needs.
    private static final double LABEL_SHARE = 0.06;

    private static final String SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";

    record Tick(double value, String label) {}

    /// The ticks for the values that the axis can show.
    static Ticks of(Axis axis, double... values) {
        double[] shown = Arrays.stream(values)
                .filter(value -> isShown(axis.isLog(), value))
                .sorted()
                .toArray();
        double least = shown.length == 0 ? axis.from().orElse(1) : shown[0];
        double most = shown.length == 0 ? StrictMath.max(1, least) : shown[shown.length - 1];
        double low = StrictMath.min(least, axis.from().orElse(least));
        double high = StrictMath.max(most, axis.to().orElse(most));
        if (axis.isTime() && high > low) {
            return linear(low, high).endingAt(high);
        } else if (!axis.isLog()) {
            return linear(low, high);
        }
        Ticks ticks = logarithmic(low, high);
        return axis.to().isPresent() ? ticks.with(axis.to().getAsDouble()) : ticks;
    }

    private Ticks endingAt(double end) {
        ImmutableList<Tick> before = labelled.stream()
                .filter(tick -> share(tick.value()) <= share(end) + 1e-9)
                .collect(ImmutableList.toImmutableList());
        return new Ticks(isLog, low, end, before, small);
    }

    /// Adds a tick for a value that the axis was asked to hold. Its label replaces the labels that it would touch.
    private Ticks with(double value) {
        List<Tick> ticks = new ArrayList<>(labelled);
        ticks.removeIf(tick -> StrictMath.abs(share(tick.value()) - share(value)) < LABEL_SHARE);
        ticks.add(new Tick(value, Numbers.significant(value, 3)));
        ticks.sort(Comparator.comparingDouble(Tick::value));
        return new Ticks(isLog, low, high, ImmutableList.copyOf(ticks), small);
    }

    private static boolean isShown(boolean isLog, double value) {
        return Double.isFinite(value) && (!isLog || value > 0);
    }

    /// Whether the axis can show a value.
    boolean shows(double value) {
        return isShown(isLog, value);
    }

    /// The position of a value on the axis: 0 for the lower end, 1 for the upper end.
    double share(double value) {
        return isLog ? StrictMath.log(value / low) / StrictMath.log(high / low) : (value - low) / (high - low);
    }

    private static Ticks linear(double least, double most) {
        double spread = most > least ? most - least : StrictMath.max(1, StrictMath.abs(most));
        double step = roundStep(spread / (LABELS_MAX - 2));
        long first = (long) StrictMath.floor(least / step + 1e-9);
        long last = (long) StrictMath.ceil(most / step - 1e-9);
        if (first == last) {
            first -= least > 0 ? 1 : 0;
            last++;
        }
        int decimals = (int) StrictMath.max(0, -StrictMath.floor(StrictMath.log10(step) + 1e-9));
        double largest = StrictMath.max(StrictMath.abs(least), StrictMath.abs(most));
        int digits = (int) StrictMath.ceil(StrictMath.log10(largest / step)) + 2;
        boolean isPlain = largest < 1e15 && decimals <= 5;
        ImmutableList.Builder<Tick> ticks = ImmutableList.builder();
        for (long i = first; i <= last; i++) {
            double value = i * step;
            ticks.add(new Tick(value, isPlain ? Numbers.fixed(value, decimals) : Numbers.significant(value, digits)));
        }
        return new Ticks(
                false,
                StrictMath.min(least, first * step),
                StrictMath.max(most, last * step),
                ticks.build(),
                ImmutableList.of());
    }

    /// Rounds a value up to 1, 2 or 5 times a power of ten.
    private static double roundStep(double least) {
        double power = StrictMath.pow(10, StrictMath.floor(StrictMath.log10(least)));
        for (double factor : new double[] {1, 2, 5}) {
            if (factor * power >= least * (1 - 1e-9)) {
                return factor * power;
            }
        }
        return 10 * power;
    }

    private static Ticks logarithmic(double least, double most) {
        double margin = StrictMath.pow(most / least, 0.03) * 1.05;
        double low = least / margin;
        double high = most * margin;
        int firstPower = (int) StrictMath.ceil(StrictMath.log10(low) - 1e-9);
        int lastPower = (int) StrictMath.floor(StrictMath.log10(high) + 1e-9);
        int decades = lastPower - firstPower + 1;
        if (decades < 2) {
            return crowded(low, high);
        }
        int stride = 1 + (decades - 1) / LABELS_MAX;
        boolean isPlain = firstPower >= -3 && lastPower <= 4;
        ImmutableList.Builder<Tick> labelled = ImmutableList.builder();
        ImmutableList.Builder<Double> small = ImmutableList.builder();
        for (int power = firstPower - 1; power <= lastPower; power++) {
            double decade = StrictMath.pow(10, power);
            if (power >= firstPower && (power - firstPower) % stride == 0) {
                labelled.add(new Tick(decade, isPlain ? Numbers.significant(decade, 3) : powerOfTen(power)));
            } else if (power >= firstPower) {
                small.add(decade);
            }
            for (int factor = 2; factor < 10 && stride == 1; factor++) {
                if (factor * decade >= low && factor * decade <= high) {
                    small.add(factor * decade);
                }
            }
        }
        return new Ticks(true, low, high, labelled.build(), small.build());
    }

    /// The ticks of a short logarithmic axis: 1, 2 and 5 times powers of ten, or linear steps if these are too few.
    private static Ticks crowded(double low, double high) {
        List<Tick> ticks = new ArrayList<>();
        for (int power = (int) StrictMath.floor(StrictMath.log10(low)); ticks.size() < LABELS_MAX; power++) {
            double decade = StrictMath.pow(10, power);
            if (decade > high) {
                break;
            }
            for (int factor : new int[] {1, 2, 5}) {
                if (factor * decade >= low && factor * decade <= high) {
                    ticks.add(new Tick(factor * decade, Numbers.significant(factor * decade, 3)));
                }
            }
        }
        if (ticks.size() < 3) {
            ticks = linear(low, high).labelled().stream()
                    .filter(tick -> tick.value() >= low && tick.value() <= high)
                    .toList();
        }
        return new Ticks(true, low, high, ImmutableList.copyOf(ticks), ImmutableList.of());
    }

    private static String powerOfTen(int power) {
        if (power == 0) {
            return "1";
        } else if (power == 1) {
            return "10";
        }
        StringBuilder label = new StringBuilder(power < 0 ? "10⁻" : "10");
        for (char digit : Integer.toString(Math.abs(power)).toCharArray()) {
            label.append(SUPERSCRIPTS.charAt(digit - '0'));
        }
        return label.toString();
    }
}
