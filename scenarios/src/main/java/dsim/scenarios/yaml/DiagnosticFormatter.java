package dsim.scenarios.yaml;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Formats diagnostics for the terminal: for each source their number, then each with its position, the source line,
/// and carets under the part that it concerns. Lines are of a limited width, except for long file names.
public final class DiagnosticFormatter {

    private static final int WIDTH = 100;

    /// The least width for a sentence to the right of its carets; with less room, it is printed below them.
    private static final int SENTENCE_MIN = 40;

    /// The number of diagnostics printed for each source.
    private static final int SHOWN = 50;

    private static final String CUT = "...";

    private final int width;

    private DiagnosticFormatter(int width) {
        this.width = width;
    }

    /// Formats diagnostics. The result ends with a line end; it is empty if there are none.
    ///
    /// @param noun the word for one of them, such as `warning`
    public static String of(Collection<Diagnostic> problems, String noun) {
        return of(problems, noun, WIDTH);
    }

    /// Formats problems as [#of(Collection, String)] does, for lines of any width.
    public static String of(Collection<Diagnostic> problems, String noun, int width) {
        DiagnosticFormatter formatter = new DiagnosticFormatter(width);
        ImmutableListMultimap<String, Diagnostic> byOrigin =
                Multimaps.index(problems, problem -> problem.place().origin().name());
        return byOrigin.asMap().entrySet().stream()
                .map(each -> formatter.block(each.getKey(), ImmutableList.copyOf(each.getValue()), noun))
                .collect(Collectors.joining("\n"));
    }

    private String block(String name, ImmutableList<Diagnostic> all, String noun) {
        ImmutableList<Diagnostic> shown = all.subList(0, Math.min(SHOWN, all.size()));
        int lineWidth = 0;
        int columnWidth = 0;
        for (Diagnostic each : shown) {
            if (isInFile(each)) {
                lineWidth =
                        Math.max(lineWidth, String.valueOf(each.place().line()).length());
                columnWidth = Math.max(
                        columnWidth, String.valueOf(each.place().column()).length());
            }
        }
        StringBuilder text = new StringBuilder(Excerpt.printable(name) + ": " + all.size() + " " + noun);
        text.append(all.size() == 1 ? "\n\n" : "s\n\n");
        for (Diagnostic each : shown) {
            String where = isInFile(each)
                    ? String.format(
                            Locale.ROOT,
                            " %" + lineWidth + "d:%-" + columnWidth + "d  ",
                            each.place().line(),
                            each.place().column())
                    : "  ";
            append(text, where, each);
        }
        if (shown.size() < all.size()) {
            text.append("  and ").append(all.size() - shown.size()).append(" more\n");
        }
        return text.toString();
    }

    private static boolean isInFile(Diagnostic problem) {
        return problem.place().origin().kind() == Source.Kind.FILE;
    }

    private void append(StringBuilder text, String where, Diagnostic problem) {
        Excerpt excerpt = Excerpt.of(problem.place(), width - where.length());
        String margin = " ".repeat(where.length());
        String carets = margin + " ".repeat(excerpt.indent) + "^".repeat(excerpt.length);
        text.append((where + excerpt.line).stripTrailing()).append('\n').append(carets);
        int room = width - carets.length() - 1;
        String sentence = Excerpt.printable(problem.sentence());
        if (sentence.codePointCount(0, sentence.length()) <= room) {
            text.append(' ').append(sentence).append('\n');
        } else if (room >= SENTENCE_MIN) {
            text.append(' ').append(wrapped(sentence, room, " ".repeat(carets.length() + 1)));
        } else {
            text.append('\n').append(margin).append(wrapped(sentence, width - margin.length(), margin));
        }
    }

    /// Wraps a sentence at a width; all lines but the first are indented by the margin.
    private static String wrapped(String sentence, int width, String margin) {
        StringBuilder lines = new StringBuilder();
        int used = 0;
        for (String whole : sentence.split(" ", -1)) {
            String word = whole.length() > width ? whole.substring(0, width - CUT.length()) + CUT : whole;
            int length = word.codePointCount(0, word.length());
            if (used > 0 && used + 1 + length > width) {
                lines.append('\n').append(margin);
                used = 0;
            } else if (used > 0) {
                lines.append(' ');
                used++;
            }
            lines.append(word);
            used += length;
        }
        return lines.append('\n').toString();
    }

    /// The part of the source line around a position that fits into the width.
    ///
    /// @param line without indentation and dashes; with the lines before it since the bracket around the place opened
    /// @param indent the number of characters before the position
    /// @param length the number of characters marked with carets
    private record Excerpt(String line, int indent, int length) {

        static Excerpt of(SourceRange place, int room) {
            String before = IntStream.range(place.opening(), place.line())
                    .mapToObj(number -> place.origin().line(number).strip())
                    .filter(line -> !line.isEmpty())
                    .map(line -> line + " ")
                    .collect(Collectors.joining());
            String own = place.origin().line(place.line());
            String left = cut(own, 0, place.column() - 1).stripLeading();
            String right = cut(own, place.column() - 1, own.codePointCount(0, own.length()))
                    .stripTrailing();
            int[] all = printable(before + left + right).codePoints().toArray();
            int dashes = dashes(all, size(before + left));
            int[] line = Arrays.copyOfRange(all, dashes, all.length);
            return fitted(line, size(before + left) - dashes, place.length(), room);
        }

        private static Excerpt fitted(int[] line, int indent, int length, int room) {
            int shown = Math.max(1, Math.min(length, line.length - indent));
            if (line.length <= room) {
                return new Excerpt(new String(line, 0, line.length), indent, shown);
            }
            int inner = room - 2 * CUT.length();
            shown = Math.min(shown, inner);
            int from = Math.max(0, Math.min(indent - (inner - shown) / 2, line.length - inner));
            int until = Math.min(line.length, from + inner);
            String left = from == 0 ? "" : CUT;
            String right = until == line.length ? "" : CUT;
            return new Excerpt(
                    left + new String(line, from, until - from) + right, left.length() + indent - from, shown);
        }

        private static String cut(String line, int fromColumn, int toColumn) {
            return line.substring(line.offsetByCodePoints(0, fromColumn), line.offsetByCodePoints(0, toColumn));
        }

        private static int size(String text) {
            return text.codePointCount(0, text.length());
        }

        /// Replaces control characters; the length stays the same.
        private static String printable(String text) {
            return text.codePoints()
                    .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.FORMAT ? ' ' : c)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
        }

        /// The width of the list dashes before a position.
        private static int dashes(int[] line, int before) {
            int dashes = 0;
            while (dashes + 1 < before && line[dashes] == '-' && line[dashes + 1] == ' ') {
                dashes += 2;
                while (dashes < before && line[dashes] == ' ') {
                    dashes++;
                }
            }
            return dashes;
        }
    }
}
