package dsim.scenarios.program;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The command line of a program: {@code [NAME=VALUE ...] FILE [ARGUMENT ...]}, or {@code -m MODULE} in the place of the file.
 * Quotes join words. No shell sees it.
 *
 * @param file the source file, also that of a module
 * @param module empty for a file
 */
public record PythonCommand(
        ImmutableMap<String, String> environment, String file, String module, ImmutableList<String> arguments) {

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_]\\w*=.*");

    /**
     * Reads a command line.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static PythonCommand parse(String line) {
        List<String> words = words(line);
        ImmutableMap.Builder<String, String> environment = ImmutableMap.builder();
        while (!words.isEmpty() && VARIABLE.matcher(words.get(0)).matches()) {
            String variable = words.remove(0);
            environment.put(
                    variable.substring(0, variable.indexOf('=')), variable.substring(variable.indexOf('=') + 1));
        }
        String first = words.isEmpty() ? "" : words.remove(0);
        String module = first.equals("-m") && !words.isEmpty() ? words.remove(0) : "";
        if (module.isEmpty() && first.matches("|-.*|python[0-9.]*")) {
            throw new IllegalArgumentException(
                    "expected a file and its arguments, such as 'server.py 5000', without 'python' and its options");
        }
        String file = module.isEmpty() ? first : module.replace('.', '/') + ".py";
        return new PythonCommand(environment.buildKeepingLast(), file, module, ImmutableList.copyOf(words));
    }

    private static List<String> words(String line) {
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

    /** Appends a character or a quoted text, and returns the position behind it. */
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
