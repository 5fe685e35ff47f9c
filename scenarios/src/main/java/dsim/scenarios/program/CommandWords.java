package dsim.scenarios.program;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The words of a command line. Quotes join words. No shell sees it.
final class CommandWords {

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_]\\w*=.*");

    private CommandWords() {}

    /// Removes the words `NAME=VALUE` from the beginning, and returns them.
    static ImmutableMap<String, String> takeVariables(List<String> words) {
        ImmutableMap.Builder<String, String> environment = ImmutableMap.builder();
        while (!words.isEmpty() && VARIABLE.matcher(words.getFirst()).matches()) {
            String variable = words.removeFirst();
            environment.put(
                    variable.substring(0, variable.indexOf('=')), variable.substring(variable.indexOf('=') + 1));
        }
        return environment.buildKeepingLast();
    }

    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            StringBuilder word = new StringBuilder();
            int start = at;
            while (at < line.length() && !Character.isWhitespace(line.charAt(at))) {
                at = append(line, at, word);
            }
            if (at++ > start) {
                words.add(word.toString());
            }
        }
        return words;
    }

    /// Writes a word so that [#split] reads it as one.
    static String quoted(String word) {
        return word.matches("[^\\s'\"]+") ? word : '"' + word.replace("\"", "\"'\"'\"") + '"';
    }

    /// Appends a character or a quoted text, and returns the position behind it.
    private static int append(String line, int at, StringBuilder word) {
        char first = line.charAt(at);
        if (first != '"' && first != '\'') {
            word.append(first);
            return at + 1;
        }
        int end = line.indexOf(first, at + 1);
        checkArgument(end > 0, "the closing %s is missing", first);
        word.append(line, at + 1, end);
        return end + 1;
    }
}
