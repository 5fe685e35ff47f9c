package dsim.reports.wording;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Decides at which spaces a line may end, in a terminal and on a page. A number stays with its unit, as in `8.6 s`,
/// and both sides of a comparison stay together, as in `α = 2.53`. The star of a footnote stays with its word. So
/// reports contain only plain spaces.
public final class LineBreaks {

    private static final char NO_BREAK_SPACE = '\u00a0';

    private static final ImmutableSet<String> COMPARISONS = ImmutableSet.of("=", "±", "<", ">", "≤", "≥", "≈");

    private static final ImmutableSet<String> UNITS = ImmutableSet.copyOf(
            Splitter.on(' ').split("ns us µs ms s min h % B kB KiB MiB GiB bit kbit Mbit Gbit bps kbps Mbps Gbps"));

    private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');
    private static final CharMatcher CAPITAL = CharMatcher.inRange('A', 'Z');
    private static final CharMatcher LETTER = CAPITAL.or(CharMatcher.inRange('a', 'z'));
    private static final CharMatcher PART_OF_UNIT = LETTER.or(DIGIT).or(CharMatcher.anyOf("µ%_"));

    private LineBreaks() {}

    /// Splits a text at the spaces at which a line may end.
    public static List<String> split(String text) {
        List<String> parts = new ArrayList<>();
        int begin = 0;
        for (int space = text.indexOf(' '); space >= 0; space = text.indexOf(' ', space + 1)) {
            if (mayBreakAt(text, space)) {
                parts.add(text.substring(begin, space));
                begin = space + 1;
            }
        }
        parts.add(text.substring(begin));
        return parts;
    }

    /// Returns the position of the last space, up to `end`, at which a line may end; -1 if there is none.
    public static int lastBefore(String text, int end) {
        int space = text.lastIndexOf(' ', end);
        while (space >= 0 && !mayBreakAt(text, space)) {
            space = text.lastIndexOf(' ', space - 1);
        }
        return space;
    }

    /// Returns the text with a non-breaking space in place of each space at which a browser must not end a line.
    public static String forBrowser(String text) {
        return split(text).stream()
                .map(part -> part.replace(' ', NO_BREAK_SPACE))
                .collect(Collectors.joining(" "));
    }

    private static boolean mayBreakAt(String text, int space) {
        int nextSpace = text.indexOf(' ', space + 1);
        String word = text.substring(text.lastIndexOf(' ', space - 1) + 1, space);
        String next = text.substring(space + 1, nextSpace < 0 ? text.length() : nextSpace);
        return !belongTogether(word, next);
    }

    private static boolean belongTogether(String word, String next) {
        return COMPARISONS.contains(word)
                || COMPARISONS.contains(next)
                || next.equals("*")
                || (isNumber(word) && startsWithUnit(next));
    }

    /// Whether a word is a number, perhaps after a sign or a bracket. A name such as `p3` is not a number.
    private static boolean isNumber(String word) {
        return !word.isEmpty() && DIGIT.matches(word.charAt(word.length() - 1)) && LETTER.matchesNoneOf(word);
    }

    /// A word in capitals counts as a unit too: a currency such as USD, or a type of message such as ELECTION.
    private static boolean startsWithUnit(String word) {
        int end = PART_OF_UNIT.negate().indexIn(word);
        String unit = end < 0 ? word : word.substring(0, end);
        return UNITS.contains(unit) || (unit.length() > 1 && CAPITAL.matchesAllOf(unit));
    }
}
