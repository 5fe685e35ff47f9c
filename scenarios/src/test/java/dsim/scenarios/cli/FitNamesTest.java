package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsim.document.Numbers;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Each answer names the fit of its α. The test fits the run's degrees itself, and looks for that number in the answer.
class FitNamesTest {
    private static final Pattern FIT = Pattern.compile("(discrete|usual) fit");

    private final Path directory;

    FitNamesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private JsonNode json(String command) {
        return JsonMapper.shared()
                .readTree(Shell.in(directory)
                        .run((command + " --json").split(" ", -1))
                        .out());
    }

    @ParameterizedTest
    @CsvSource({
        "preferential, 14, overlay.alpha.quoted, run s.yaml, usual",
        "preferential, 60, overlay.alpha.quoted, run s.yaml, discrete",
        "top-half, 14, overlay.alpha.quoted, run s.yaml, usual",
        "preferential, 60, overlay.alpha.quoted, measure alpha s.yaml --seeds 1..1, discrete",
        "preferential, 14, overlay.alpha.quoted, measure alpha s.yaml --seeds 1..1, usual",
        "preferential, 9, overlay.alpha.quoted, measure alpha s.yaml --seeds 1..1, usual",
        "preferential, 60, overlay.alpha.quoted, 'sweep s.yaml --seeds 1..1 --nodes 59,60', discrete",
        "top-half, 14, overlay.alpha.quoted, 'sweep s.yaml --seeds 1..1 --nodes 13,14', usual",
        "preferential, 60, overlay.alpha, 'sweep s.yaml --seeds 1..1 --nodes 59,60', discrete"
    })
    @Tag("proof")
    void anAnswerNamesTheFitOfItsAlpha(String rule, int peers, String metric, String command, String fit)
            throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {at: 10s}
            nodes:
              seed: {run: gossip-seed}
              p: {run: gossip-peer, count: %d, start: {at: 1s, every: 100ms}, params: {attach: %s, messages: 0}}
            measure: [%s]
            """.formatted(peers, rule, metric));
        Tally degrees = degreesOf(json("run s.yaml"));
        PowerLawFit expected = fit.equals("usual")
                ? PowerLawFit.usual(Scale.CONTINUOUS, degrees).orElseThrow()
                : PowerLawFit.of(Scale.DISCRETE, degrees);

        JsonNode result = json(command);
        String answer = result.get("answer").toString();

        assertThat(answer).containsAnyOf(Numbers.fixed(expected.alpha(), 2), Numbers.significant(expected.alpha(), 4));
        // A sweep over sizes adds overlay.alpha to the chosen metric.
        String ofMetric = answer.replace("The α in overlay.alpha comes from the usual fit", "");
        assertThat(FIT.matcher(ofMetric).results().map(name -> name.group(1))).containsOnly(fit);
        if (command.startsWith("sweep")) {
            assertThat(result.findValues("overlay.alpha")).isNotEmpty();
            assertThat(result.at("/results/1/metrics/overlay.alpha").asDouble())
                    .isCloseTo(
                            PowerLawFit.usual(Scale.CONTINUOUS, degrees)
                                    .orElseThrow()
                                    .alpha(),
                            within(1e-9));
        }
    }

    private static Tally degreesOf(JsonNode run) {
        return Tally.of(run.at("/metrics/overlay.degrees").properties().stream()
                .filter(part -> part.getKey().matches("[0-9]+"))
                .flatMapToInt(
                        part -> IntStream.range(0, part.getValue().asInt()).map(_ -> Integer.parseInt(part.getKey())))
                .toArray());
    }
}
