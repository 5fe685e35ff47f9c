package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Forty students run `measure alpha`, each with five seeds of their own. Their intervals contain the true values, and
/// they reach the same conclusion. Use `-Dseed` for other students.
@Tag("proof")
class AlphaAgreementLawTest {

    private static final int STUDENTS = 40;
    private static final int SEEDS = 5;
    private static final int LINKS = 2;
    private static final long FIRST_SEED = 2001 + STUDENTS * SEEDS * Long.getLong("seed", 0);

    /// If 94 % of the intervals are right, a smaller share of 40 is right once in 2,000 times.
    private static final double RIGHT_INTERVALS_MIN = 0.8;

    private static final double RIGHT_CONCLUSIONS_MIN = 0.95;

    @TempDir
    private Path directory;

    /// The exact law needs no bootstrap. If that law were not fitted, the conclusion would be "untested".
    @ParameterizedTest
    @CsvSource({"0, 2000, 3", "-1, 10000, 2.5"})
    @Tag("release")
    void studentsOfPreferentialAttachmentConfirmTheory(int attractiveness, int peers, double theory) {
        String study = "--rules preferential --attractiveness=" + attractiveness + " --sizes " + peers;

        List<JsonNode> rows = ofStudents(study + " --bootstrap 0");

        assertAgreement(study, rows, "yes");
        assertShare("theory", RIGHT_INTERVALS_MIN, rows, row -> contains(row, "alphaLaw", theory));
    }

    /// These joins overlap: a peer needs about 60 ms to make its links.
    @ParameterizedTest
    @CsvSource({"0, 3", "1, 3.5"})
    @Tag("release")
    void studentsOfTheirOwnScenarioConfirmTheory(int attractiveness, double theory) throws IOException {
        writeScenario(attractiveness);

        List<JsonNode> rows = ofStudents("s.yaml --bootstrap 0");

        assertShare("conclusion", RIGHT_CONCLUSIONS_MIN, rows, row -> row.hasNonNull("alphaLaw"));
        assertShare(
                "theory",
                RIGHT_INTERVALS_MIN,
                rows,
                row -> row.hasNonNull("alphaLaw") && contains(row, "alphaLaw", theory));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0, 1", "1, 2", "1, 3"})
    void theEventLogsGiveTheSameExponent(int attractiveness, int student) throws IOException {
        writeScenario(attractiveness);
        long first = FIRST_SEED + (long) SEEDS * student;
        LoggedChoices choices = new LoggedChoices();
        for (long seed = first; seed < first + SEEDS; seed++) {
            Shell.in(directory)
                    .run("run", "s.yaml", "--seed=" + seed, "--log=json", "--out=run" + seed)
                    .assertSays(ExitCode.OK);
            choices.read(directory.resolve("run" + seed).resolve("events.jsonl"));
        }

        JsonNode row = row("s.yaml --bootstrap 0", first, SEEDS);

        assertEquals(choices.mostLikelyExponent(LINKS), row.get("alphaLaw").asDouble(), 0.01);
    }

    private void writeScenario(int attractiveness) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {at: 4s}
            network: {latency: 5ms..20ms}
            nodes:
              seed: {run: gossip-seed, count: 3}
              p:
                run: gossip-peer
                count: 50
                start: {at: 1s, every: 40ms}
                params: {attach: preferential, attractiveness: %d, messages: 0}
            """.formatted(attractiveness));
    }

    @Test
    @Tag("release")
    void studentsOfUniformAttachmentFindNoPowerLaw() {
        String study = "--rules uniform --sizes 1001";

        assertAgreement(study, ofStudents(study), "no");
    }

    /// The median of 1,000 other overlays stands for the true median.
    private void assertAgreement(String study, List<JsonNode> rows, String conclusion) {
        double median =
                row(study + " --bootstrap 0", 1, 1000).get("alphaMedian").asDouble();
        assertShare("interval", RIGHT_INTERVALS_MIN, rows, row -> contains(row, "alphaMedian", median));
        assertShare(
                "conclusion",
                RIGHT_CONCLUSIONS_MIN,
                rows,
                row -> row.get("verdictQuoted").asString().equals(conclusion));
    }

    private static void assertShare(String law, double least, List<JsonNode> rows, Predicate<JsonNode> holds) {
        long count = rows.stream().filter(holds).count();
        assertTrue(count >= least * STUDENTS, law + " holds for " + count + " of " + STUDENTS + " students");
    }

    private static boolean contains(JsonNode row, String field, double value) {
        return row.get(field + "Low").asDouble() <= value
                && value <= row.get(field + "High").asDouble();
    }

    private List<JsonNode> ofStudents(String study) {
        return IntStream.range(0, STUDENTS)
                .mapToObj(student -> row(study, FIRST_SEED + (long) SEEDS * student, SEEDS))
                .toList();
    }

    private JsonNode row(String study, long first, int seeds) {
        String command =
                String.format(Locale.ROOT, "measure alpha %s --seeds %d..%d --json", study, first, first + seeds - 1);
        Shell.Said said = Shell.in(directory).run(command.split(" ", -1));
        said.assertSays(ExitCode.OK);
        return new ObjectMapper().readTree(said.out()).at("/overlays/0");
    }
}
