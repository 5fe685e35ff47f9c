package dsim.scenarios.program.watch;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.Sets;
import dsim.scenarios.program.LinePattern;
import dsim.scenarios.program.ShownLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Keeps the lines that are most like a pattern which they do not match, by the share of common pairs of letters
/// (Dice).
final class NearestLines {

    private static final int QUOTED = 100;
    private static final Pattern SYNTAX = Pattern.compile("\\\\[A-Za-z]|[\\\\()*+?^$|]");
    private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');

    private record Near(String line, double likeness) {}

    private final Set<Integer> wanted;
    private final int most;
    private final List<Near> nearest = new ArrayList<>();

    NearestLines(LinePattern pattern, int most) {
        this.wanted = pairs(SYNTAX.matcher(pattern.toString()).replaceAll(""));
        this.most = most;
    }

    private static Set<Integer> pairs(String text) {
        String padded = " " + Ascii.toLowerCase(text) + " ";
        Set<Integer> pairs = new HashSet<>();
        for (int i = 1; i < padded.length(); i++) {
            pairs.add(padded.charAt(i - 1) << Character.SIZE | padded.charAt(i));
        }
        return pairs;
    }

    /// Considers a line. Among lines that differ only in their numbers, the nearest is kept.
    void offer(String whole) {
        if (whole.isBlank()) {
            return;
        }
        String line = Ascii.truncate(ShownLine.folded(whole), QUOTED, "...");
        Set<Integer> pairs = pairs(line);
        double likeness = 2.0 * Sets.intersection(wanted, pairs).size() / (wanted.size() + pairs.size());
        Predicate<Near> isAlike = near -> DIGITS.removeFrom(near.line).equals(DIGITS.removeFrom(line));
        nearest.removeIf(isAlike.and(near -> near.likeness < likeness));
        if (nearest.stream().noneMatch(isAlike)) {
            nearest.add(new Near(line, likeness));
            nearest.sort(Comparator.comparingDouble(Near::likeness).reversed());
            nearest.subList(Math.min(most, nearest.size()), nearest.size()).clear();
        }
    }

    void offerAll(NearestLines other) {
        other.nearest.forEach(near -> offer(near.line));
    }

    /// The end of an explanation, such as `; nearest: 'Leader: 4'`.
    String clause(String noun) {
        return nearest.isEmpty()
                ? "; there was no other " + noun
                : nearest.stream()
                        .map(near -> "'" + near.line + "'")
                        .collect(Collectors.joining(", ", "; nearest: ", ""));
    }
}
