package dsim.scenarios.browser;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Carries the comments of the reader's text into a text that dsim has written for the changed scenario.
final class YamlComments {

    /// A line of a scenario.
    private static final class Line {
        /// The key at the left margin under which the line stands.
        final String section;

        final String code;

        /// The comments on lines of their own above this line.
        final List<String> above = new ArrayList<>();

        /// The comment at the end of the line, with the spaces before it.
        String beside = "";

        Line(String section, String code) {
            this.section = section;
            this.code = code;
        }

        String key() {
            return code.substring(0, code.indexOf(':') + 1);
        }
    }

    private YamlComments() {}

    /// Puts each comment at the same line as before, or else at the line with the same key, or else at its section. If
    /// the section is gone, the comment moves to the top.
    static String carry(String from, String to) {
        List<Line> old = lines(from);
        List<Line> lines = lines(to);
        List<String> all = new ArrayList<>();
        for (Line line : old) {
            Optional<Line> same = find(lines, line, each -> each.code.equals(line.code))
                    .or(() -> find(
                            lines,
                            line,
                            each -> !line.key().isEmpty() && each.key().equals(line.key())));
            Line target = same.or(() -> find(lines, line, _ -> true)).orElse(lines.getFirst());
            target.above.addAll(line.above);
            all.addAll(line.above);
            if (!line.beside.isEmpty()) {
                all.add(line.beside.strip());
                if (same.isPresent() && target.beside.isEmpty()) {
                    target.beside = line.beside;
                } else {
                    target.above.add(line.beside.strip());
                }
            }
        }
        if (all.isEmpty()) {
            return to;
        }
        String merged = lines.stream()
                .map(line -> joined(line.above) + line.code + line.beside)
                .collect(Collectors.joining("\n"));
        // Within a string of several lines, a comment would become a part of that string.
        return meaning(merged).equals(meaning(to)) ? merged : joined(all) + to;
    }

    private static String joined(List<String> comments) {
        return comments.stream().map(comment -> comment + "\n").collect(Collectors.joining());
    }

    private static Optional<Line> find(List<Line> lines, Line old, Predicate<Line> fits) {
        return lines.stream()
                .filter(line -> line.section.equals(old.section) && fits.test(line))
                .findFirst();
    }

    /// The lines with code. The last line is empty, and has the comments at the end of the text.
    private static List<Line> lines(String text) {
        List<String> raw = Splitter.on('\n').splitToList(text.stripTrailing());
        List<Line> lines = new ArrayList<>();
        List<String> waiting = new ArrayList<>();
        String section = "";
        for (int i = 0; i < raw.size(); i++) {
            String whole = raw.get(i);
            String code = whole.substring(0, endOfCode(raw, i));
            if (code.isEmpty() && !whole.isBlank()) {
                waiting.add(whole);
                continue;
            }
            if (!code.isEmpty() && Character.isLetter(code.charAt(0))) {
                section = code.substring(0, code.indexOf(':') + 1);
            }
            Line line = new Line(section, code);
            line.beside = whole.substring(code.length()).stripTrailing();
            if (!code.isEmpty()) {
                line.above.addAll(waiting);
                waiting.clear();
            }
            lines.add(line);
        }
        lines.add(new Line("the end", ""));
        lines.getLast().above.addAll(waiting);
        return lines;
    }

    /// A `#` may also stand in a string. It begins a comment if the text means the same without the rest of the line.
    private static int endOfCode(List<String> lines, int number) {
        String line = lines.get(number);
        for (int at = line.indexOf('#'); at >= 0; at = line.indexOf('#', at + 1)) {
            List<String> without = new ArrayList<>(lines);
            without.set(number, CharMatcher.whitespace().trimTrailingFrom(line.substring(0, at)));
            if (meaning(String.join("\n", without)).equals(meaning(String.join("\n", lines)))) {
                return without.get(number).length();
            }
        }
        return line.stripTrailing().length();
    }

    private static Optional<String> meaning(String yaml) {
        return YamlText.mapping(yaml).map(FlowText::of);
    }
}
