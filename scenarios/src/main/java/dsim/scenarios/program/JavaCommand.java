package dsim.scenarios.program;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The command line after `java`, with variables before it: options, then a source file, a class or `-jar FILE`, then
/// arguments. `rmiregistry` may take the place of the class.
///
/// @param options the options that the JVM of the node gets
/// @param main the file or the class
public record JavaCommand(
        ImmutableMap<String, String> environment,
        ImmutableList<String> options,
        ImmutableList<String> classPath,
        Kind kind,
        String main,
        ImmutableList<String> arguments) {

    private static final String PREVIEW = "--enable-preview";

    /// The property into which the JDK's launcher turns `--source`.
    private static final String SOURCE = "-Djdk.internal.javac.source=";

    private static final Pattern PASSED = Pattern.compile(
            "-D.+|-(ea|da|enableassertions|disableassertions)(:.*)?|-X(mx|ss)[0-9]+[kKmMgG]?|--add-(opens|exports)=.+|"
                    + "-XX:ActiveProcessorCount=[1-9][0-9]{0,3}|"
                    + PREVIEW);

    /// Options that are ignored, because they change only the speed.
    private static final Pattern IGNORED = Pattern.compile("-server|-client|-Xm[sn][0-9]+[kKmMgG]?|-XX:\\+Use\\w+GC");

    /// The kind of file or class that the command starts.
    public enum Kind {
        SOURCE,
        CLASS,
        JAR,
        REGISTRY
    }

    /// Reads a command line.
    ///
    /// @throws IllegalArgumentException if the line is not a supported command for Java
    public static JavaCommand parse(String line) {
        List<String> words = CommandWords.split(line);
        ImmutableMap<String, String> environment = CommandWords.takeVariables(words);
        List<String> options = new ArrayList<>();
        Optional<String> classPath = Optional.ofNullable(environment.get("CLASSPATH"));
        String word = take(words);
        while (word.startsWith("-") && !word.equals("-jar")) {
            if (word.matches("-cp|-classpath|--class-path")) {
                classPath = Optional.of(take(words));
            } else if (word.matches("--source(=.*)?")) {
                String release = word.contains("=") ? word.substring(word.indexOf('=') + 1) : take(words);
                checkArgument(
                        release.matches("[0-9]{1,3}"),
                        "expected a release of Java after --source, such as 25, but found '%s'",
                        release);
                options.add(SOURCE + release);
            } else if (!IGNORED.matcher(word).matches()) {
                String option = word.matches("--add-(opens|exports)") ? word + "=" + take(words) : word;
                checkArgument(
                        PASSED.matcher(option).matches(),
                        "the option '%s' is not supported; there are -cp, -jar, -D, -ea, -Xmx, -Xss, -XX:ActiveProcessorCount, --add-opens, --source and --enable-preview",
                        option);
                options.add(option);
            }
            word = take(words);
        }
        Kind kind = kindOf(word);
        checkArgument(
                kind == Kind.SOURCE || releaseIn(options).isEmpty(),
                "--source needs a source file such as Main.java, but found '%s'",
                word);
        String main = kind == Kind.JAR ? take(words) : word;
        if (kind == Kind.REGISTRY) {
            words.removeIf(each -> each.startsWith("-J"));
            checkArgument(
                    String.join(" ", words).matches("[0-9]{0,5}"), "expected a port or nothing after 'rmiregistry'");
        }
        String defaultPath = kind == Kind.CLASS ? "." : "";
        String path = kind == Kind.JAR ? "" : classPath.orElse(defaultPath);
        return new JavaCommand(
                environment,
                ImmutableList.copyOf(options),
                ImmutableList.copyOf(
                        Splitter.onPattern("[:;]").omitEmptyStrings().split(path)),
                kind,
                main,
                ImmutableList.copyOf(words));
    }

    private static String take(List<String> words) {
        checkArgument(
                !words.isEmpty(),
                "expected a source file or a class, such as 'Server.java 5000' or '-cp lib.jar:src Server'");
        return words.removeFirst();
    }

    private static Kind kindOf(String word) {
        checkArgument(
                !word.matches("java|javac|mvn|(\\./)?(gradlew?|mvnw)"),
                "expected what follows 'java', such as 'Server.java 5000', without '%s'",
                word);
        checkArgument(!word.endsWith(".jar"), "write '-jar %s'", word);
        checkArgument(!word.endsWith(".class"), "name the class without '.class'");
        if (word.equals("-jar")) {
            return Kind.JAR;
        } else if (word.equals("rmiregistry")) {
            return Kind.REGISTRY;
        }
        return word.endsWith(".java") ? Kind.SOURCE : Kind.CLASS;
    }

    /// The command line with nothing but the class path, and the name of the file or class.
    public String fileNames() {
        boolean hasUsualPath = classPath.isEmpty() || (kind == Kind.CLASS && classPath.equals(List.of(".")));
        String path = hasUsualPath ? "" : "-cp " + CommandWords.quoted(String.join(":", classPath)) + " ";
        return path + (kind == Kind.JAR ? "-jar " : "") + CommandWords.quoted(main);
    }

    /// The release of Java that `--source` names.
    public Optional<Integer> release() {
        return releaseIn(options);
    }

    private static Optional<Integer> releaseIn(List<String> options) {
        return options.stream()
                .filter(option -> option.startsWith(SOURCE))
                .map(option -> Integer.valueOf(option.substring(SOURCE.length())))
                .reduce((_, last) -> last);
    }

    /// The options that the compiler needs too, apart from the [#release].
    public List<String> compilerOptions() {
        return options.stream().filter(JavaCommand::isForCompiler).toList();
    }

    private static boolean isForCompiler(String option) {
        return option.equals(PREVIEW) || option.startsWith("--add-exports");
    }

    /// This command with only the parts that decide which code runs. Its options are those that the compiler needs too.
    public JavaCommand program() {
        return new JavaCommand(
                ImmutableMap.of(),
                options.stream()
                        .filter(option -> isForCompiler(option) || option.startsWith(SOURCE))
                        .collect(ImmutableList.toImmutableList()),
                classPath,
                kind,
                main,
                ImmutableList.of());
    }
}
