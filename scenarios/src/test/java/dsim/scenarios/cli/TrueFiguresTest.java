package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Figure;
import dsim.scenarios.testkit.ScriptedNodes;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A figure says nothing that its answer contradicts, and the main figure shows what the answer is about.
class TrueFiguresTest {

    private static final String PARTITION = "{at: 7s, partition: [[p1, p2], [p3, p4]]";

    private final Path directory;

    TrueFiguresTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    /// Runs a command, and returns its report.
    private JsonNode draw(String command) {
        return JsonMapper.shared()
                .readTree(dsim(command + " --json --svg main.svg").out());
    }

    private Figure figure() throws IOException {
        return Figure.read(directory.resolve("main.svg"));
    }

    private JsonNode drawBully(String faults, String checks) throws IOException {
        Files.writeString(
                directory.resolve("lab.yaml"),
                "stop: {at: 32s}\nnodes: {p: {run: bully, count: 4}}\nfaults: [" + faults + "]\nexpect: [" + checks
                        + "]");
        return draw("run lab.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        }, {at: 13s, heal: all}             ; 13
        , for: 20s}, {at: 13s, heal: all}   ; 13
        , for: 4s}                          ; 11
        }                                   ; 32
        , for: 1min}                        ; 32
        """)
    void drawsAPartitionUntilItEnds(String rest, double end) throws IOException {
        JsonNode report = drawBully(PARTITION + rest, "");

        assertThat(figure().bars("faults")).containsExactly(List.of(7.0, end));
        assertThat(report.at("/roles/spans")
                        .valueStream()
                        .filter(span -> span.get("kind").asString().equals("partition")))
                .map(span -> span.get("to").asDouble())
                .containsExactly(end);
    }

    @Test
    void endsTheTimeAxisWithTheRun() throws IOException {
        drawBully("", "");

        Figure figure = figure();
        double right = figure.all("line").stream()
                .mapToDouble(line -> Figure.number(line, "x2"))
                .max()
                .orElseThrow();
        assertThat(figure.timeAt(right)).isCloseTo(32, within(0.01));
        assertThat(figure.bars("p4")).containsExactly(List.of(0.0, 32.0));
    }

    @Test
    void givesAFaultTheSameLookInEachFigure() throws IOException {
        drawBully("{at: 5s, crash: p4, for: 1s}, " + PARTITION + "}", "");
        Figure one = figure();
        drawBully(
                "{at: 1s, for: 3s, loss: {between: [p, p], p: 50%}}, " + PARTITION
                        + "}, {at: 9s, heal: all}, {at: 15s, crash: p4}, {at: 20s, restart: p4}",
                "");
        Figure two = figure();

        List<String> shared = List.of("leader", "down", "crash", "partition");
        assertThat(shared.stream().map(two::look))
                .isEqualTo(shared.stream().map(one::look).toList());
        assertThat(List.of("leader", "down", "crash", "partition", "loss", "heal", "restart"))
                .map(two::look)
                .doesNotHaveDuplicates();
    }

    @Test
    void givesAnAlgorithmTheSameLookInEachStudy() throws IOException {
        draw("measure elections --sizes 4,5");
        Figure formulas = figure();
        draw("measure elections --loss 0%,10% --seeds 1..2");

        assertThat(figure().look("Bully")).isEqualTo(formulas.look("Bully: m² + m"));
        assertThat(figure().look("ring")).isEqualTo(formulas.look("ring: 2m + 1"));
        assertThat(figure().look("Chang–Roberts")).isEqualTo(formulas.look("Chang–Roberts: 3m − 1"));
    }

    /// The check fails when p2 begins to lead beside p4.
    @Test
    void marksTheTimeOfAFailure() throws IOException {
        drawBully(PARTITION + ", for: 10s}", "{always: at-most-one-leader}");

        Figure figure = figure();
        assertThat(figure.prose()).contains("'always at-most-one-leader' fails");
        assertThat(figure.all("line"))
                .filteredOn(line -> line.hasAttribute("stroke-width"))
                .singleElement()
                .satisfies(line -> assertThat(figure.timeAt(Figure.number(line, "x1")))
                        .isCloseTo(figure.bars("p2").getFirst().getFirst(), within(0.06)));
    }

    @ParameterizedTest
    @CsvSource({
        "bully-coordinator-collapses, two-leaders",
        "chord-paper-ring, two-rings",
        "cristian-lab --crash server@1s --set nodes.phone.params.every=1s, server-heard"
    })
    void namesTheFailedCheckInAnyKindOfFigure(String run, String check) throws IOException {
        List<String> words = new ArrayList<>(List.of(("run " + run + " --svg main.svg --set").split(" ", -1)));
        words.add("expect=[{finally: " + check + "}]");

        Shell.in(directory).run(words.toArray(String[]::new)).assertSays(1);

        assertThat(figure().prose()).contains("'finally " + check + "' fails");
    }

    @Test
    void namesNoFailureInARunThatPasses() throws IOException {
        drawBully("{at: 5s, crash: p4}", "{always: at-most-one-leader}");

        assertThat(figure().prose()).doesNotContain("at-most-one-leader");
    }

    /// p2 leads from 2 s on, and p1 resigns at 2.5 s or at 6 s. A handover may take 1 s.
    @ParameterizedTest
    @CsvSource({"2.5, 2.2s, 0, is one of several leaders", "6, 4.2s, 1, leads beside another leader"})
    void marksTwoLeadingProgramsAsWrongOnlyAfterTheHandover(
            double resignation, String moment, int exitCode, String category) throws IOException {
        ScriptedNodes.assumePython();
        Files.writeString(directory.resolve("p.py"), """
            import sys, time
            if sys.argv[1] == '1':
                print('I lead'); time.sleep(%s); print('I follow')
            else:
                time.sleep(2); print('I lead'); time.sleep(2); print('still here')
            time.sleep(99)
            """.replace("%s", String.valueOf(resignation)));
        Files.writeString(directory.resolve("lab.yaml"), """
            stop: {at: 9s}
            nodes:
              p: {python: 'p.py {n}', count: 2, handover: 1s, watch: [{line: I lead, leader: self}, {line: I follow, leader: other}]}
            expect: [{always: at-most-one-leader}]
            """);

        dsim("run lab.yaml --out saved").assertSays(exitCode);
        JsonNode nodes = JsonMapper.shared()
                .readTree(dsim("replay saved --run-programs --json --until " + moment)
                        .out())
                .get("nodes");

        assertThat(nodes.valueStream().map(node -> node.get("category").asString()))
                .containsExactly(category, category);
    }

    /// The differences are 0, −10 s and +52 s, so their average is 14 s.
    @Test
    void measuresTimesOfDayFromTheFirstClock() throws IOException {
        JsonNode report = draw("run berkeley --clock 13:15:15,13:15:05,13:16:07");

        List<JsonNode> lines = report.at("/convergence/series")
                .valueStream()
                .map(line -> line.get("y"))
                .toList();
        assertThat(lines).map(y -> Math.round(y.get(0).asDouble())).containsExactly(0L, -10L, 52L);
        assertThat(lines).map(y -> Math.round(y.get(y.size() - 1).asDouble())).containsOnly(14L);
        assertThat(report.has("clocks")).isFalse();
        assertThat(figure().prose()).contains("13:15:29").doesNotContain("correct time");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cristian --clock 10:54:23,10:54:00", "berkeley --clock 0s,0s,0s"})
    void magnifiesNoRoundingError(String run) throws IOException {
        draw("run " + run);

        assertThat(figure().texts()).noneMatch(text -> text.matches(".*\\de-\\d+"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void drawsTheFirstFiveClocks(int seed) throws IOException {
        draw("run berkeley --nodes 9 --set nodes.kmc.start.at=1s --seed " + seed);

        assertThat(figure().texts()).containsSequence("master", "kmc", "mit", "tapmi", "sols1");
        assertThat(figure().prose()).contains("first 5 of 13");
    }

    /// The owner of a key is the first member at or after it. The ring has the members 0, 1 and 3.
    @ParameterizedTest
    @CsvSource({"6, 6, 0", "2, 2, 3", "'1,2', 1, 1", "'2,1', 2, 3"})
    void drawsTheFirstKeyOfAnExercise(String keys, String key, String owner) throws IOException {
        JsonNode report = draw("run chord --bits 3 --ids 0,1,3 --key " + keys);

        assertThat(figure().texts()).filteredOn(text -> text.startsWith("key")).containsExactly("key · " + key);
        assertThat(figure().prose()).contains("node " + owner + " owns");
        assertThat(report.at("/lookup/identifier").asString()).isEqualTo(key);
    }

    /// After the crash, the request goes round the ring and returns to its first node.
    @ParameterizedTest
    @ValueSource(strings = {"chord", "chord --crash n6@100s"})
    void drawsAnArrowForEachHopOfTheFirstRequest(String run) throws IOException {
        JsonNode report = draw("run " + run);

        String path = report.get("chordRequests")
                .valueStream()
                .filter(request -> request.get("request").asString().equals("get"))
                .findFirst()
                .orElseThrow()
                .get("path")
                .asString()
                .replaceAll(" \\(\\d+\\)", "");
        List<Element> heads = figure().all("path").stream()
                .filter(each -> each.hasAttribute("fill-opacity"))
                .toList();
        assertThat(report.at("/lookup/way").asString()).isEqualTo(path);
        assertThat(heads).hasSize(path.split("→", -1).length - 1);
    }

    @Test
    void labelsTheFitWithTheExponentThatItIsDrawnWith() throws IOException {
        Files.write(
                directory.resolve("values.txt"),
                IntStream.rangeClosed(1, 600)
                        .mapToObj(rank -> String.valueOf(Math.pow(600.0 / rank, 0.5)))
                        .toList());

        dsim("measure powerlaw values.txt --bootstrap 0 --svg figures/").assertSays(ExitCode.OK);

        assertThat(Figure.read(directory.resolve("figures/share-of-values-that-are-x-or-larger.svg"))
                        .prose())
                .contains("x^(1−α)")
                .doesNotContain("x^-α");
        assertThat(Figure.read(directory.resolve("figures/histogram.svg")).prose())
                .contains("x^-α");
    }

    /// With 8 live nodes, the ring sends 2m + 1 messages, and 4m + 1 with acknowledgements.
    @ParameterizedTest
    @CsvSource({"--sizes 8, ACKs not counted, 17", "--loss 0% --seeds 1..2, ACKs counted, 33.0"})
    void saysInEachTitleWhetherAcknowledgementsCount(String options, String words, String cost) {
        String tables = dsim("measure elections --md --brief " + options).out();

        assertThat(tables.lines().filter(line -> line.endsWith(":")))
                .isNotEmpty()
                .allMatch(title -> title.contains(words));
        assertThat(tables.lines()).anyMatch(row -> row.contains("| ring ") && row.contains(" " + cost + " |"));
    }
}
