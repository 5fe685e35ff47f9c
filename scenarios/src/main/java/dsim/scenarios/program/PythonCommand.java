package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.List;

/// The command line of a program: `[NAME=VALUE ...] [-u] [-B] FILE [ARGUMENT ...]`, or `-m MODULE` in the place of the
/// file.
///
/// @param file the source file, also if the command names a module
/// @param module empty for a file
public record PythonCommand(
        ImmutableMap<String, String> environment, String file, String module, ImmutableList<String> arguments) {

    /// Reads a command line.
    ///
    /// @throws IllegalArgumentException if the line is not a supported command for Python
    public static PythonCommand parse(String line) {
        List<String> words = CommandWords.split(line);
        ImmutableMap<String, String> environment = CommandWords.takeVariables(words);
        while (!words.isEmpty() && words.getFirst().matches("-[uB]+")) {
            words.removeFirst(); // a node's output is never buffered, and it writes no compiled files
        }
        String first = words.isEmpty() ? "" : words.removeFirst();
        String module = first.matches("-[uB]*m") && !words.isEmpty() ? words.removeFirst() : "";
        if (module.isEmpty() && first.startsWith("-") && !first.equals("-m")) {
            throw new IllegalArgumentException("the option '" + first + "' is not supported; there are -m, -u and -B");
        } else if (module.isEmpty() && first.matches("|-m|python[0-9.]*")) {
            throw new IllegalArgumentException(
                    "expected a file and its arguments, such as 'server.py 5000', without 'python'");
        }
        String file = module.isEmpty() ? first : module.replace('.', '/') + ".py";
        return new PythonCommand(environment, file, module, ImmutableList.copyOf(words));
    }

    /// The command line with nothing but the name of the file or module.
    public String fileNames() {
        return module.isEmpty() ? CommandWords.quoted(file) : "-m " + module;
    }
}
