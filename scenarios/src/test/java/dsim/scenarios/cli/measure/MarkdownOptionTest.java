package dsim.scenarios.cli.measure;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Param;
import dsim.algorithm.Study;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every study prints its tables as Markdown.
class MarkdownOptionTest {

    /// A user's studies. The first has an option `--md` of its own.
    @AlgorithmProvider.Names({})
    public static final class OwnStudies implements AlgorithmProvider {

        public record Distance(
                @Param(value = "the maximum distance", byDefault = "1")
                int md) {}

        public record Names(
                @Param(value = "a name", byDefault = "x") String name) {}

        @Override
        public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
            return ImmutableList.of();
        }

        @Override
        public ImmutableList<Study<?>> studies() {
            return ImmutableList.of(
                    new Study<>(
                            "distance",
                            "has --md",
                            Distance.class,
                            (given, _) -> report(Answer.of("It is " + given.md() + "."))),
                    new Study<>(
                            "words",
                            "has a table only in its short answer",
                            Names.class,
                            (given, _) -> report(Answer.of("It is so.").showing(table("", given)))),
                    new Study<>(
                            "names", "has no answer", Names.class, (given, _) -> report(table(given.name(), given))));
        }

        private static Table table(String title, Names given) {
            return Table.of("", title, List.of(given.name()))
                    .words("", "name", name -> name)
                    .build();
        }

        private static Document report(Section section) {
            return new Document(
                    "Own", Status.NONE, "", ImmutableList.of(section), Optional.empty(), ImmutableList.of());
        }
    }

    private final Path directory;

    MarkdownOptionTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void writeDegrees() throws IOException {
        Files.writeString(directory.resolve("degrees.txt"), "1\n1\n1\n1\n1\n1\n2\n2\n2\n3\n5\n9\n");
    }

    /// Bully needs 6² + 6 messages, and the ring two laps of 7. A server sends 4 × 15 Gbit at 30 Mbit/s.
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        elections --sizes 6                                                     ; | Bully | m² + m | 42 |
        elections ring --sizes 7 --seeds 1..1                                   ; | 7 | 1/1 | 14 |
        alpha --rules top-half --sizes 4,21                                     ; | 8.40 |
        alpha degrees.txt --bootstrap 0                                         ; | 12 | 1.99 |
        powerlaw degrees.txt --bootstrap 0                                      ; | values | 12, 5 distinct
        distribution --sizes 4 --runs 1 --file-size 15Gbit --server-up 30Mbps   ; | 4 | 2,000 |
        """)
    void printsOnlyTablesAndRefusesJson(String study, String cells) {
        for (String form : List.of("--brief", "--details")) {
            Shell.Said said = measure(study + " --md " + form);

            said.assertSays(ExitCode.OK);
            assertThat(said.out()).contains(cells).matches("([^|\n]+:\n\n(\\|.*\\|\n){3,}\n?)+");
        }
        measure(study + " --md --json").assertSays(ExitCode.USAGE, "--json cannot be combined with --md");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        elections --sizes 4                   ; | ring + ACKs |
        alpha --rules top-half --sizes 4,21   ; | discrete fit |
        powerlaw degrees.txt --bootstrap 0    ; | LR exponential |
        """)
    void selectsTheTablesOfTheShortAnswerOnlyWithBrief(String study, String detail) {
        assertThat(measure(study + " --md").out()).contains(detail);
        assertThat(measure(study + " --md --brief").out()).doesNotContain(detail);
    }

    @Test
    void writesTheSameFiles() throws IOException {
        measure("powerlaw degrees.txt --bootstrap 0 --html text.html");
        measure("powerlaw degrees.txt --bootstrap 0 --html tables.html --md");

        assertThat(Files.readString(directory.resolve("tables.json")))
                .isEqualTo(Files.readString(directory.resolve("text.json")));
    }

    @Test
    void leavesTheOptionToAStudyThatDeclaresIt() throws IOException {
        measureOwn("distance --md 7 --json").assertSays(ExitCode.OK, "It is 7.");
    }

    @Test
    void keepsTheUsersNamesAsText() throws IOException {
        assertThat(measureOwn("names --md --brief --name a|*b*~~&lt;$").out()).isEqualTo("""
                a\\|\\*b\\*\\~\\~\\&lt;\\$:

                | name |
                | --- |
                | a\\|\\*b\\*\\~\\~\\&lt;\\$ |
                """);
    }

    @Test
    void titlesATableOfTheShortAnswerWithTheReportsTitle() throws IOException {
        assertThat(measureOwn("words --md --brief").out()).isEqualTo("Own:\n\n| name |\n| --- |\n| x |\n");
    }

    @Test
    void saysIfThereIsNoTable() throws IOException {
        Shell.Said said = measureOwn("words --md");

        assertThat(said.out()).isEmpty();
        said.assertSays(ExitCode.OK, "no table");
    }

    private Shell.Said measure(String arguments) {
        return Shell.in(directory).run(("measure " + arguments).split(" ", -1));
    }

    private Shell.Said measureOwn(String arguments) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(AlgorithmProvider.class.getName()), OwnStudies.class.getName());
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            return Shell.in(directory)
                    .with(AlgorithmRegistry.load(loader))
                    .run(("measure " + arguments).split(" ", -1));
        }
    }
}
