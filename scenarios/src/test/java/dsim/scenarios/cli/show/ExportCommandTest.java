package dsim.scenarios.cli.show;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jgrapht.Graph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.DirectedPseudograph;
import org.jgrapht.nio.graphml.SimpleGraphMLImporter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ExportCommandTest {

    private static final String SCENARIO = "bully-coordinator-collapses";

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void setUp() {
        shell = Shell.in(directory);
    }

    private String export(String format, String... more) {
        Shell.Said said = shell.run(ImmutableList.<String>builder()
                .add("export", SCENARIO, "--format", format)
                .add(more)
                .build()
                .toArray(String[]::new));
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        return said.out();
    }

    /** The rules that ShiViz checks: the first line finds every event, and each host counts its events without a gap. */
    @Test
    void writesALogWithVectorClocks() {
        List<String> lines = export("shiviz").lines().toList();

        Matcher event = Pattern.compile(lines.get(0)).matcher(String.join("\n", lines.subList(2, lines.size())));
        Map<String, Integer> last = new HashMap<>();
        int events = 0;
        while (event.find()) {
            events++;
            JsonNode clock = new ObjectMapper().readTree(event.group("clock"));
            last.merge(event.group("host"), 1, Integer::sum);
            assertEquals(
                    last.get(event.group("host")),
                    clock.get(event.group("host")).asInt());
            clock.properties()
                    .forEach(entry -> assertTrue(
                            entry.getValue().asInt() <= last.getOrDefault(entry.getKey(), 0),
                            "a clock ahead of its node"));
        }
        assertEquals((lines.size() - 2) / 2, events);
        assertEquals(10, last.size());
    }

    /** The receiver of a message knows all that its sender knew. */
    @Test
    void ordersMessagesBeforeTheirConsequences() {
        String log = export("shiviz", "--types", "Election", "--nodes", "p5,p6");

        assertTrue(log.contains("p5 {\"p5\": 2}\nsend p5->p6 Election#1 Election[]\n"), log);
        assertTrue(log.contains("p6 {\"p5\": 2,\"p6\": 2}\nreceive p5->p6 Election#1\n"), log);
    }

    @Test
    void connectsSlicesForPerfetto() {
        JsonNode events = new ObjectMapper().readTree(export("perfetto")).get("traceEvents");

        Map<String, Integer> phases = new HashMap<>();
        events.forEach(event -> phases.merge(event.get("ph").asString(), 1, Integer::sum));
        events.forEach(event -> assertTrue(
                event.get("ph").asString().equals("M") || event.get("ts").isNumber()));
        assertEquals(10, phases.get("M"));
        assertTrue(phases.getOrDefault("f", 0) > 10, phases.toString());
        assertTrue(phases.getOrDefault("s", 0) >= phases.getOrDefault("f", 0), phases.toString());
    }

    @Test
    void writesAGraphThatJgraphtParses() {
        Graph<String, DefaultEdge> graph = new DirectedPseudograph<>(DefaultEdge.class);
        SimpleGraphMLImporter<String, DefaultEdge> importer = new SimpleGraphMLImporter<>();
        Map<String, String> names = new HashMap<>();
        List<Integer> sent = new ArrayList<>();
        importer.setSchemaValidation(false);
        importer.addVertexAttributeConsumer((key, value) -> {
            if (key.getSecond().equals("name")) {
                names.put(key.getFirst(), value.getValue());
            }
        });
        importer.addEdgeAttributeConsumer((key, value) -> {
            if (key.getSecond().equals("sent")) {
                sent.add(Integer.parseInt(value.getValue()));
            }
        });
        importer.setVertexFactory(id -> id);

        importer.importGraph(graph, new StringReader(export("graphml")));

        assertEquals(10, graph.vertexSet().size());
        assertTrue(names.containsValue("p7"));
        assertEquals(messages(), sent.stream().mapToInt(count -> count).sum());
    }

    private int messages() {
        return (int) export("shiviz")
                .lines()
                .filter(line -> line.startsWith("send "))
                .count();
    }

    @Test
    void writesAMermaidSequenceDiagram() {
        String diagram = export("mermaid", "--nodes", "p5,p6");

        assertTrue(diagram.startsWith("sequenceDiagram\n    %% "), diagram);
        assertTrue(diagram.contains("    participant n5 as p6\n"), diagram);
        assertTrue(diagram.contains("    n4->>n5: Election#35;1\n"), diagram);
    }

    /** The blocks as the specification has them: type, length, content, length again. */
    @Test
    void writesACapture() throws IOException {
        export("pcapng", "--out", "run.pcapng");

        ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(directory.resolve("run.pcapng")))
                .order(ByteOrder.LITTLE_ENDIAN);
        List<Integer> types = new ArrayList<>();
        while (file.hasRemaining()) {
            int begin = file.position();
            types.add(file.getInt());
            int length = file.getInt();
            assertEquals(0, length % 4);
            assertEquals(length, file.getInt(begin + length - 4));
            file.position(begin + length);
        }
        assertEquals(List.of(0x0A0D0D0A, 1, 4), types.subList(0, 3));
        assertEquals(messages(), types.stream().filter(type -> type == 6).count());
    }

    @Test
    void writesACaptureThatWiresharkParses() throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/tshark")));
        export("pcapng", "--out", "run.pcapng", "--nodes", "p5,p6");

        Process tshark = new ProcessBuilder(
                        "tshark",
                        "-r",
                        "run.pcapng",
                        "-N",
                        "n",
                        "-T",
                        "fields",
                        "-e",
                        "_ws.col.Source",
                        "-e",
                        "frame.comment",
                        "-e",
                        "ip.checksum.status",
                        "-o",
                        "ip.check_checksum:TRUE")
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String packets = new String(tshark.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, tshark.waitFor());
        assertTrue(packets.contains("p5\tp5->p6 Election#1\t1\n"), packets);
    }

    @Test
    void reportsOmittedEvents() {
        shell.run("run", SCENARIO, "--out", "here");

        Shell.Said said = shell.run("export", "here", "--format", "shiviz", "--to", "1ms", "--types", "Election");

        assertTrue(
                said.err().matches("dsim: exported \\d+ of \\d+ messages and \\d+ of \\d+ other events\n"), said.err());
    }

    @Tag("proof")
    @Test
    void rejectsALogThatIsTooLongForShiviz() {
        Shell.Said said = shell.run("export", "chord-churn", "--set=stop.at=60s", "--format", "shiviz");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.complaints().contains("the log has more than 50 MB after "), said.err());
        assertEquals("", said.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--format dot          | expected one of animation, shiviz, perfetto, mermaid, graphml, pcapng, overlay, scenario",
                "--format pcapng       | name a file with --out",
                "--format mermaid --nodes q9 | --nodes q9: the run has no such node or group",
                "--format shiviz --types Electoin | --types Electoin: the run has no such type. Did you mean 'Election'?",
                "--format pcapng --out f --types Foo | --types Foo: the run has no such type. Available: ",
                "--format mermaid --from soon | --from soon: expected a duration",
            })
    void rejectsInvalidOptions(String options, String complaint) {
        Shell.Said said = shell.run(("export " + SCENARIO + " " + options).split(" "));

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.complaints().contains(Objects.requireNonNull(complaint)), said.err());
    }
}
