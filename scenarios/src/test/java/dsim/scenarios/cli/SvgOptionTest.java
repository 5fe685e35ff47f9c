package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Param;
import dsim.algorithm.Study;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Status;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.NodeList;

/// `--svg` writes the figures of a report.
class SvgOptionTest {

    private static final String RUN = "run chang-roberts-all-start";
    private static final String ARROWS = "messages-between-the-nodes";

    /// A user's study and algorithm that have an option `--svg` of their own.
    @AlgorithmProvider.Names("idle")
    public static final class OwnNames implements AlgorithmProvider {

        record Nothing() {}

        public record Options(
                @Param(value = "a number", byDefault = "1") int svg) {}

        @Override
        public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
            return ImmutableList.of(Algorithm.<Options, Nothing, Nothing>named(
                            "idle", Options.class, Nothing.class, _ -> _ -> (_, _) -> {})
                    .summary("does nothing")
                    .build());
        }

        @Override
        public ImmutableList<Study<?>> studies() {
            return ImmutableList.of(new Study<>(
                    "own",
                    "has --svg",
                    Options.class,
                    (given, _) ->
                            Document.of("Own", Status.NONE, "", List.of(Answer.of("It is " + given.svg() + ".")))));
        }
    }

    private final Path directory;

    SvgOptionTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    private List<String> texts(String file) throws Exception {
        NodeList texts = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(directory.resolve(file).toFile())
                .getElementsByTagName("text");
        return IntStream.range(0, texts.getLength())
                .mapToObj(i -> texts.item(i).getTextContent())
                .toList();
    }

    private List<String> namesIn(String folder) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(folder))) {
            return files.map(file -> String.valueOf(file.getFileName()).replace(".svg", ""))
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "chord-paper-ring, The ring at the end",
        "cristian-lab, The clocks before and after their correction",
        "bully-coordinator-collapses, Messages between the nodes",
        "bully-leader-crash, Roles and faults",
        "arbitrage-calm-feed, Currencies and exchange rates",
        "arbitrage-slow-line, The best triangle over time",
        "bitcoin-lab, From the changed payee to the checks of the block",
        "bitcoin-fetch-lossy, Messages over time"
    })
    @Tag("proof")
    void choosesTheSameMainFigureForARunAndItsReplay(String scenario, String title) throws Exception {
        dsim("run " + scenario + " --json --out saved --svg run.svg").assertSays(ExitCode.OK);
        dsim("replay saved --html page.html --svg replay.svg").assertSays(ExitCode.OK);

        assertThat(texts("run.svg")).startsWith(title).noneMatch(text -> text.matches("(?i).*(point at|click).*"));
        assertThat(directory.resolve("replay.svg")).hasSameBinaryContentAs(directory.resolve("run.svg"));
    }

    /// Nodes 5 to 9 ask all higher ones, 5 + 4 + 3 + 2 + 1 times, and the dead node 10 gives 5 answers fewer.
    @Test
    void drawsEachMessageOfAShortRun() throws Exception {
        dsim("run bully-coordinator-collapses --svg run.svg");

        assertThat(texts("run.svg"))
                .containsSequence("Election (15)", "Ok (10)", "Coordinator (9)")
                .containsSequence("p1", "p2", "p3", "p4", "p5", "p6", "p7", "p8", "p9", "p10")
                .anyMatch(text -> text.contains("grey bar"));
    }

    /// Makefiles rely on these names. The first is the main figure.
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        alpha --rules top-half,preferential --attractiveness 0 --sizes 21,1001 --seeds 1..5 --bootstrap 0; \
            the-exponent-alpha-of-the-degrees degrees-of-1001-peers-top-half degrees-of-1001-peers-preferential-a-0 \
            whom-new-peers-choose-preferential-a-0 top-half-n-1001 preferential-a-0-n-1001
        alpha values.txt --bootstrap 0; degrees-of-600-peers-values-txt
        powerlaw values.txt --bootstrap 0; share-of-values-that-are-x-or-larger histogram
        elections --sizes 4,5; one-node-starts-messages-in-the-worst-case all-nodes-start-messages-in-the-worst-case \
            one-node-starts-mean-number-of-messages all-nodes-start-mean-number-of-messages
        elections ring --sizes 4,5 --seeds 1..1; messages-by-the-number-of-live-nodes
        elections --loss 0%,10% --seeds 1..2; time-in-agreement-with-8-live-nodes messages-in-30-s-with-8-live-nodes \
            runs-that-reach-agreement-with-8-live-nodes messages-until-the-first-agreement-with-8-live-nodes
        distribution --sizes 2,4 --runs 1; time-until-all-n-nodes-have-the-file
        """)
    @Tag("proof")
    void keepsTheNamesOfTheShippedStudiesFigures(String study, String names) throws IOException {
        Files.write(
                directory.resolve("values.txt"),
                IntStream.rangeClosed(1, 600)
                        .mapToObj(rank -> String.valueOf((int) Math.pow(600.0 / rank, 0.7)))
                        .toList());
        String[] expected = names.split(" +", -1);

        dsim("measure " + study + " --svg new/figures/").assertSays(ExitCode.OK);
        Shell.Said main = dsim("measure " + study + " --svg -");

        assertThat(namesIn("new/figures")).containsExactlyInAnyOrder(expected);
        assertThat(directory.resolve("new/figures/" + expected[0] + ".svg"))
                .content()
                .isEqualTo(main.out());
    }

    @Test
    void givesEachFormulaOneEntryInTheLegend() throws Exception {
        dsim("measure elections --sizes 4,5 --svg cost.svg");

        assertThat(texts("cost.svg").subList(1, 7))
                .containsExactly(
                        "Bully: m² + m",
                        "Bully, best case: m + 1",
                        "ring: 2m + 1",
                        "Chang–Roberts: 3m − 1",
                        "Chang–Roberts, best case: 2m",
                        "5");
    }

    /// `-Pproofs -Dgolden.renew=true` updates the picture.
    @Test
    @Tag("proof")
    void writesThePictureOfTheReadme() throws Exception {
        String command = "measure alpha --sizes 4,21,10000 --brief --svg alpha.svg";
        Path picture = Path.of("../reports/docs/alpha.svg");

        dsim(command).assertSays(ExitCode.OK);

        if (Boolean.getBoolean("golden.renew")) {
            Files.write(picture, Files.readAllBytes(directory.resolve("alpha.svg")));
        }
        assertThat(Files.readString(Path.of("../README.md"))).contains("dsim " + command, "(reports/docs/alpha.svg)");
        assertThat(texts("alpha.svg")).contains("top-half: no power law (usual fit)", "α (logarithmic scale)", "3");
        assertThat(Files.readString(picture))
                .as("-Pproofs -Dgolden.renew=true updates it")
                .isEqualTo(Files.readString(directory.resolve("alpha.svg")));
    }

    @Test
    void replacesOnlyItsOwnFiguresInADirectory() throws Exception {
        Path users = Files.createDirectory(directory.resolve("figures")).resolve(ARROWS + ".svg");
        Files.writeString(users, "<svg/>");
        Files.writeString(directory.resolve("figures/notes"), "mine");

        dsim(RUN + " --svg figures/").assertSays(ExitCode.OK, ARROWS + ".svg is kept");
        dsim(RUN + " --nodes 3 --svg figures").assertSays(ExitCode.OK, ARROWS + "-2.svg replaced");

        assertThat(users).hasContent("<svg/>");
        assertThat(namesIn("figures")).containsExactlyInAnyOrder(ARROWS, ARROWS + "-2", "roles-and-faults", "notes");
        assertThat(texts("figures/" + ARROWS + "-2.svg")).contains("p3").doesNotContain("p4");
    }

    @Test
    void exitsWithTwoAfterTheReportIfThereIsNoFigure() {
        Shell.Said said = dsim("sweep ring-process-five-starts --seeds 1..2 --svg none.svg --csv data.csv");

        said.assertSays(ExitCode.USAGE, "no figure");
        assertThat(said.out()).contains("PASS");
        assertThat(directory.resolve("data.csv")).isNotEmptyFile();
        assertThat(directory.resolve("none.svg")).doesNotExist();
    }

    @Test
    void keepsTheCodeOfAFailureWithoutAFigure() {
        dsim("sweep bully-leader-crash --seeds 4..4 --loss 30% --svg none.svg").assertSays(1, "no figure");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        --svg cost.png        ; rsvg-convert -f png -o cost.png cost.svg
        --svg cost.pdf        ; rsvg-convert -f pdf -o cost.pdf cost.svg
        --svg figures         ; or in / for a directory
        --svg=                ; needs the name of a file
        --svg missing/a.svg   ; no such directory
        --svg - --json        ; only one format
        --svg - --csv -       ; only one format
        """)
    void refusesBeforeAnythingRuns(String options, String reason) throws IOException {
        Shell.Said said = dsim(RUN + " " + options);

        said.assertSays(ExitCode.USAGE, reason);
        assertThat(said.out()).isEmpty();
        assertThat(namesIn(".")).isEmpty();
    }

    @Test
    void refusesADirectoryThatCannotBeCreatedBeforeTheRun() throws IOException {
        Files.writeString(directory.resolve("file"), "");

        Shell.Said said = dsim(RUN + " --svg file/figures/");

        said.assertSays(ExitCode.USAGE, "file/figures", "is not a directory");
        assertThat(said.out()).isEmpty();
        assertThat(namesIn(".")).containsExactly("file");
    }

    @Test
    void warnsOfAPageWithTheNameOfAPicture() {
        dsim(RUN + " --html run.svg").assertSays(ExitCode.OK, "use --svg");

        assertThat(directory.resolve("run.svg")).content().startsWith("<!DOCTYPE html>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "replay", "sweep", "measure powerlaw", "live run", "live bully", "serve gcd"})
    void isInTheHelp(String command) {
        dsim(command + " --help --details").assertSays(ExitCode.OK, "--svg");
    }

    @ParameterizedTest
    @CsvSource({"measure own --svg 7, It is 7.", "run idle.yaml --svg 7 --json, params.svg"})
    void leavesTheNameToAUsersParameter(String command, String evidence) throws IOException {
        Files.writeString(directory.resolve("idle.yaml"), "stop: {at: 1s}\nnodes: {p: {run: idle}}\n");
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(AlgorithmProvider.class.getName()), OwnNames.class.getName());

        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            Shell.in(directory)
                    .with(AlgorithmRegistry.load(loader))
                    .run(command.split(" ", -1))
                    .assertSays(ExitCode.OK, evidence);
        }
    }
}
