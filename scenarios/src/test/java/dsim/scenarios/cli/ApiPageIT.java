package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.grack.nanojson.JsonParser;
import dsim.scenarios.testkit.Page;
import dsim.scenarios.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the programs of the page "Java API" as that page says.
@Tag("packaged")
@Tag("proof")
class ApiPageIT {

    @TempDir
    private Path directory;

    @Test
    void playsTheSameRallyInBothWorlds() throws Exception {
        String player = source("record Player");
        List<String> rally = List.of("Ball[hits=1]", "Ball[hits=2]", "Ball[hits=3]");

        String simulated = run(player, "simulated");
        Process live = start(player.replace("Duration.ofSeconds(1)", "Duration.ofMinutes(5)"), "live");

        try (BufferedReader output = live.inputReader(StandardCharsets.UTF_8)) {
            assertEquals(rally, firstWords(output.lines().limit(rally.size())));
        } finally {
            live.destroy();
        }
        assertEquals(rally, firstWords(simulated.lines().limit(rally.size())));
        assertEquals(simulated, run(player, "simulated"));
    }

    private static List<String> firstWords(Stream<String> lines) {
        return lines.map(line -> line.replaceFirst(" .*", "")).toList();
    }

    @Test
    void checksTheRally() throws Exception {
        String right = source("record Player");

        assertEquals("pass: 3 of 3 hits", lastLine(run(right, "simulated")));
        assertEquals("fail: 2 of 3 hits", lastLine(run(right.replace("hits() < 3", "hits() < 2"), "simulated")));
    }

    private static String lastLine(String text) {
        return text.lines().toList().getLast();
    }

    @Test
    void countsTwoLapsOfEightNodes() throws Exception {
        Shell.in(directory)
                .run("export", "ring", "--format", "scenario", "--out", "ring.yaml")
                .assertSays(0);

        assertEquals("16.0", run(source("election.messages"), "ring.yaml"));
    }

    @Test
    void fitsDegreesWhoseFrequenciesFallWithTheThirdPower() throws Exception {
        Files.write(
                directory.resolve("degrees.txt"),
                IntStream.rangeClosed(1, 100)
                        .boxed()
                        .flatMap(k -> Collections.nCopies(Math.round(100_000f / (k * k * k)), k.toString()).stream())
                        .toList());

        assertEquals(3, Double.parseDouble(run(source("PowerLawFit.of"), "degrees.txt")), 0.01);
    }

    @Test
    void asksItsOwnServer() throws Exception {
        String patient =
                source("ToolProvider.findFirst").replace("address, ", "address, \"--answer-within\", \"5min\", ");

        String report = run(patient, "");

        assertEquals(
                "pass",
                JsonParser.object().from(report.substring(report.indexOf('{'))).getString("verdict"),
                report);
    }

    @Test
    @Tag("release")
    void readsTheOverlayOfTheGossipLab() throws Exception {
        Shell.in(directory)
                .run("export", "gossip", "--format", "scenario", "--out", "gossip.yaml")
                .assertSays(0);
        String program = source("class Overlays").replace("class Overlays {", """
            class Overlays {
                public static void main(String[] args) throws Exception {
                    String text = java.nio.file.Files.readString(java.nio.file.Path.of(args[0]))
                            .replace("count: 10", "count: 200").replace("every: 3s", "every: 100ms");
                    RunResult result = dsim.scenarios.run.ScenarioRun.of(dsim.scenarios.model.Scenario.parse(text));
                    System.out.println(graph(result).vertexSet().size() + " " + (alpha(result) > 1));
                }
            """);

        assertEquals("200 true", run(program, "gossip.yaml"));
    }

    private static String source(String part) throws IOException {
        return Page.read(Path.of("docs/api.md")).blocks().stream()
                .map(Page.Block::text)
                .filter(text -> text.contains(part))
                .findFirst()
                .orElseThrow();
    }

    private String run(String source, String argument) throws IOException {
        return new String(start(source, argument).getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    private Process start(String source, String argument) throws IOException {
        Files.writeString(directory.resolve("Example.java"), source);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        Path.of("target/dsim.jar").toAbsolutePath().toString(),
                        "Example.java",
                        argument)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
    }
}
