package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.List;

/**
 * The command line of a program: {@code [NAME=VALUE ...] FILE [ARGUMENT ...]}, or {@code -m MODULE} in the place of the file.
 *
 * @param file the source file, also if the command names a module
 * @param module empty for a file
 */
public record PythonCommand(
        ImmutableMap<String, String> environment, String file, String module, ImmutableList<String> arguments) {

    /**
     * Reads a command line.
     *
     * @throws IllegalArgumentException if the line is not a supported command for Python
     */
    public static PythonCommand parse(String line) {
        List<String> words = CommandWords.split(line);
        ImmutableMap<String, String> environment = CommandWords.takeVariables(words);
        String first = words.isEmpty() ? "" : words.remove(0);
        String module = first.equals("-m") && !words.isEmpty() ? words.remove(0) : "";
        if (module.isEmpty() && first.matches("|-.*|python[0-9.]*")) {
            throw new IllegalArgumentException(
                    "expected a file and its arguments, such as 'server.py 5000', without 'python' and its options");
        }
        String file = module.isEmpty() ? first : module.replace('.', '/') + ".py";
        return new PythonCommand(environment, file, module, ImmutableList.copyOf(words));
    }
}
