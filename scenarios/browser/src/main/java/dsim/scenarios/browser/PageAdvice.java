package dsim.scenarios.browser;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dsim.scenarios.workspace.UsageException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Rewrites the errors of the command line for the reader of a page, who has fields and the text of the scenario, but
/// cannot run a command.
final class PageAdvice {

    private static final String IN_TEXT = " the text of the scenario";

    private PageAdvice() {}

    /// The text of a refusal. Each command that it offers becomes the values to type.
    ///
    /// @param reports what was reported before the refusal
    /// @param settings the values that the reader has typed, by their options
    static String of(String reports, UsageException refusal, Map<String, String> settings) {
        List<String> lines = new ArrayList<>();
        for (String line : refusal.lines()) {
            if (line.startsWith("dsim run ")) {
                lines.add(valuesToType(line, settings));
            } else if (!line.startsWith("dsim ")) {
                lines.add(line);
            }
        }
        lines.removeIf(String::isEmpty);
        String sentence = String.valueOf(refusal.getMessage());
        lines.addFirst(lines.isEmpty() ? sentence.replaceFirst(":$", ".") : sentence);
        return of(reports + String.join("\n", lines)).strip();
    }

    /// Rewrites the sentences of an error or a warning.
    static String of(String text) {
        return text.replaceAll("use\\s+--set\\s+(\\S+)=\\s+without\\s+a\\s+value", "delete $1 in" + IN_TEXT)
                .replaceAll("use\\s+--set\\s+([^\\s=]+)=(\\w+)", "set $1 to $2 in" + IN_TEXT)
                .replaceAll("only a sweep takes several values[:.]?", "type only one value.")
                .replaceAll("(?m)^command line: ", "Your change: ")
                .replace("the file contains", "the table contains");
    }

    private static String valuesToType(String command, Map<String, String> settings) {
        Map<String, String> values = new LinkedHashMap<>();
        Splitter.on(" --").splitToStream(command).skip(1).forEach(use -> {
            List<String> words = Splitter.on(' ').limit(2).splitToList(use);
            values.merge(
                    "--" + words.getFirst(),
                    CharMatcher.anyOf("'\"").trimFrom(words.getLast()),
                    (first, second) -> first + "; " + second);
        });
        return values.entrySet().stream()
                .filter(use ->
                        settings.containsKey(use.getKey()) && !use.getValue().equals(settings.get(use.getKey())))
                .map(use -> "Type " + use.getValue() + " under " + use.getKey() + ".")
                .collect(Collectors.joining(" "));
    }
}
