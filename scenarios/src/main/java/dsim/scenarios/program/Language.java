package dsim.scenarios.program;

import java.util.Optional;

/// A language in which programs are written. The part that starts processes is its `Launcher`.
public enum Language {
    PYTHON("python", "Python") {
        @Override
        public Optional<String> fileIn(String commandLine) {
            PythonCommand command = PythonCommand.parse(commandLine);
            return command.module().isEmpty() ? Optional.of(command.file()) : Optional.empty();
        }
    },
    JAVA("java", "Java") {
        @Override
        public Optional<String> fileIn(String commandLine) {
            JavaCommand command = JavaCommand.parse(commandLine);
            boolean isFile = command.kind() == JavaCommand.Kind.SOURCE || command.kind() == JavaCommand.Kind.JAR;
            return isFile ? Optional.of(command.main()) : Optional.empty();
        }
    };

    private final String key;
    private final String title;

    Language(String key, String title) {
        this.key = key;
        this.title = title;
    }

    /// The key of a group that has the command line.
    public String key() {
        return key;
    }

    /// The name in a sentence.
    public String title() {
        return title;
    }

    /// Parses a command line.
    ///
    /// @return the file that it starts; empty if only the launcher can find it, as for a module or a class
    /// @throws IllegalArgumentException if it is no command line of this language
    public abstract Optional<String> fileIn(String commandLine);
}
