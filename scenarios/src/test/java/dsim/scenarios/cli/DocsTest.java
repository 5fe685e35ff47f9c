package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.Kind;
import dsim.scenarios.browser.LivePage;
import dsim.scenarios.cli.console.ExitCode;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The pages of the documentation. Each Java block is a complete source file that compiles. Runs every line of a {@code sh} block that calls {@code scenarios/target/dsim}. It ends with the exit code of the comment
 * behind it ({@code # exit 1}), or with 0. A live command without such a comment or {@code --for} only has its options checked.
 * A page's lines run one after the other in one directory, with a file for each other block that begins with {@code # file:
 * NAME}.
 */
class DocsTest {

    private static final Path ROOT = Path.of("..");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\\n(.*?)^```");
    private static final Pattern FILE = Pattern.compile("# file: (\\S+)\\n(?s:.*)");
    private static final Pattern LINE = Pattern.compile("scenarios/target/dsim (.*?)(?:\\s+# exit (\\d+)| +#.*)?");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");
    private static final Pattern ENDLESS =
            Pattern.compile("new algorithm .*|(live|serve) (?!.*--(for |offline |help)).*|.* --on .*");

    /** They need the simulator for browsers, which only a complete build has. */
    private static final Pattern IN_BROWSER = Pattern.compile("playground .*|.* --live");

    /** A part of a source file. */
    private static final Pattern QUOTE = Pattern.compile("// from: (\\S+)\n(.*?)```", Pattern.DOTALL);

    private static final Pattern TYPE =
            Pattern.compile("^public .*?(?:class|interface|record) (\\w+)", Pattern.MULTILINE);

    @TempDir
    private Path directory;

    /** A complete source file in a Java block. */
    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String text) {
            super(URI.create("string:///" + name(text) + ".java"), Kind.SOURCE);
            this.text = text;
        }

        private static String name(String text) {
            Matcher name = TYPE.matcher(text);
            return name.find() ? name.group(1) : "NoPublicType";
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
        for (String module : List.of("sim-core", "algorithms", "reports", "scenarios")) {
            for (String folder : List.of("docs", "src/main/java")) {
                Path docs = ROOT.resolve(module).resolve(folder);
                if (Files.isDirectory(docs)) {
                    try (Stream<Path> files = Files.walk(docs)) {
                        files.filter(file -> file.toString().endsWith(".md"))
                                .filter(file -> !file.endsWith(AlgorithmJarIT.GUIDE)) // its commands need the jar
                                .sorted()
                                .forEach(pages::add);
                    }
                }
            }
        }
        return pages;
    }

    @ParameterizedTest
    @MethodSource("pages")
    void showCommandsThatWork(Path page) throws IOException {
        String text = Files.readString(page);
        if (text.contains("scenarios/target/dsim new python")) {
            PythonLab.assumePython();
        }
        Shell shell = Shell.in(directory);

        for (Matcher block = BLOCK.matcher(text); block.find(); ) {
            Matcher file = FILE.matcher(block.group(2));
            if (!block.group(1).equals("sh") && file.matches()) {
                Files.writeString(directory.resolve(file.group(1)), block.group(2));
            } else if (block.group(1).equals("sh")) {
                block.group(2).lines().forEach(line -> check(shell, page, line.strip()));
            }
        }
    }

    @Test
    void quoteTheCurrentSource() throws IOException {
        String guide = Files.readString(ROOT.resolve("algorithms/docs").resolve(AlgorithmJarIT.GUIDE));
        Matcher quote = QUOTE.matcher(guide);

        assertTrue(quote.find());
        assertTrue(Files.readString(ROOT.resolve(quote.group(1))).contains(quote.group(2)), quote.group());
    }

    static void check(Shell shell, Path page, String line) {
        Matcher command = LINE.matcher(line);
        if (command.matches()) {
            int expected = command.group(2) == null ? ExitCode.OK : Integer.parseInt(command.group(2));
            String arguments = command.group(1);
            boolean isEndless =
                    command.group(2) == null && ENDLESS.matcher(arguments).matches();
            if (IN_BROWSER.matcher(arguments).matches()
                    && DocsTest.class.getClassLoader().getResource(LivePage.INDEX) == null) {
                isEndless = true;
                expected = ExitCode.OK;
            }
            Shell.Said said = shell.run(words(isEndless ? arguments + " --help" : arguments));
            assertEquals(expected, said.exitCode(), page + ": " + line + "\n" + said.out() + said.err());
        }
    }

    private static String[] words(String arguments) {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        for (Matcher word = WORD.matcher(arguments); word.find(); ) {
            words.add(Stream.of(1, 2, 3)
                    .map(word::group)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow());
        }
        return words.build().toArray(String[]::new);
    }

    @Test
    void containValidJavaCode() throws IOException {
        List<Source> sources = new ArrayList<>();
        for (Path page : pages()) {
            BLOCK.matcher(Files.readString(page))
                    .results()
                    .filter(block -> block.group(1).equals("java"))
                    .forEach(block -> sources.add(new Source(block.group(2))));
        }
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();

        ToolProvider.getSystemJavaCompiler()
                .getTask(
                        null,
                        null,
                        diagnostics,
                        List.of(
                                "-d",
                                directory.toString(),
                                "-proc:none",
                                "-Xlint:all,-processing,-classfile",
                                "-cp",
                                System.getProperty("java.class.path")),
                        null,
                        sources)
                .call();

        assertTrue(sources.size() > 4);
        assertEquals(List.of(), diagnostics.getDiagnostics());
    }

    @Test
    void listAllKindsOfEvents() throws IOException {
        String kinds = Stream.of(TraceEvent.Kind.values())
                .map(kind -> "`" + kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + "`")
                .collect(Collectors.joining(", "));

        String page = Files.readString(ROOT.resolve("scenarios/docs/commands.md"));

        assertTrue(page.replace('\n', ' ').contains(kinds), kinds);
    }

    @Test
    void containCommands() throws IOException {
        for (String page : List.of("README.md", "scenarios/docs/commands.md")) {
            List<String> lines = Files.readString(ROOT.resolve(page)).lines().toList();

            assertFalse(
                    lines.stream().noneMatch(line -> LINE.matcher(line.strip()).matches()), page);
        }
    }
}
