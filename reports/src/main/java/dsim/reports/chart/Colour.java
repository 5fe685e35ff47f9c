package dsim.reports.chart;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The colours of drawings, on light and on dark paper. C0 to C5 tell series apart, and are safe for colour-blind
/// readers (M. Okabe, K. Ito, _Color Universal Design_, 2008, adjusted for both backgrounds).
enum Colour {
    PAPER("#ffffff", "#14171c"),
    INK("#1b1f24", "#e8eaed"),
    FAINT("#57606a", "#a2abb5"),
    GRID("#e4e7eb", "#2b3038"),
    C0("#0067a5", "#5cb8f2"),
    C1("#c44e00", "#ff9a4d"),
    C2("#007f5c", "#3ecf9f"),
    C3("#a8447f", "#ee9dcb"),
    C4("#7a6200", "#e3cf57"),
    C5("#5a5f66", "#b4bac2");

    private final String light;
    private final String dark;

    Colour(String light, String dark) {
        this.light = light;
        this.dark = dark;
    }

    /// The colour as a value in CSS, which follows the page's dark mode.
    String css() {
        return "var(--" + name().toLowerCase(Locale.ROOT) + ")";
    }

    /// The colour as the value of an attribute in a file.
    @Override
    public String toString() {
        return light;
    }

    /// Sets the CSS variables of all colours.
    static String variables(boolean isDark) {
        return Stream.of(values())
                .map(each -> "--" + each.name().toLowerCase(Locale.ROOT) + ": " + (isDark ? each.dark : each.light))
                .collect(Collectors.joining("; ", "", ";"));
    }
}
