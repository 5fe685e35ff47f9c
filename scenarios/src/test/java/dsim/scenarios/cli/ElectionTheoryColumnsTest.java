package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.MoreCollectors;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Each theory column of `measure elections` equals the measured column, and a count that was worked out on paper for
/// five nodes. Bully and the ring have lost their highest node.
///
/// - Bully: p4 asks p5 and tells four nodes, which makes 5. If p3 starts, two questions and an answer come first, which
///   makes 8. Likewise p2 causes 13, and p1 causes 20. The mean is 46 / 4.
/// - Ring: five ELECTION, one of them to the dead node, and four COORDINATOR make 9 for each starter.
/// - Chang–Roberts with one starter: 0 to 4 hops to the highest node, and then two laps of 5.
/// - Chang–Roberts with all starters: rising ids travel 1 + 1 + 1 + 1 + 5 hops, and falling ids 1 + 2 + 3 + 4 + 5. The
///   k-th highest id travels 5 / k hops on average, which makes 137 / 12. The announcement adds 5.
class ElectionTheoryColumnsTest {

    /// The tolerance of the measured mean is four standard errors for 100 random rings, and else 0.
    private record Counts(String table, String algorithm, int best, double mean, int worst, double tolerance) {}

    private static final List<Counts> ON_PAPER = List.of(
            new Counts("oneStarts", "Bully", 5, 46 / 4.0, 20, 0),
            new Counts("oneStarts", "ring", 9, 9, 9, 0),
            new Counts("oneStarts", "Chang–Roberts", 10, 12, 14, 0),
            new Counts("allStart", "Bully", 20, 20, 20, 0),
            new Counts("allStart", "ring", 36, 36, 36, 0),
            new Counts("allStart", "Chang–Roberts", 14, 137 / 12.0 + 5, 20, 0.6),
            new Counts("messages", "Bully", 5, 46 / 4.0, 20, 0),
            new Counts("messages", "ring", 9, 9, 9, 0),
            new Counts("messages", "Chang–Roberts", 14, 137 / 12.0 + 5, 20, 0.6));

    @TempDir
    private Path directory = Path.of("");

    private JsonNode study(String seeds) {
        return JsonMapper.shared()
                .readTree(Shell.in(directory)
                        .run("measure", "elections", "--sizes", "5", "--seeds", seeds, "--json")
                        .out());
    }

    @Test
    void agreeWithTheCounts() {
        JsonNode study = study("1..100");

        for (Counts counts : ON_PAPER) {
            JsonNode row = study.required(counts.table())
                    .valueStream()
                    .filter(each -> each.required("algorithm").asString().equals(counts.algorithm()))
                    .collect(MoreCollectors.onlyElement());
            assertEquals(counts.best(), row.required("bestTheory").asDouble(), counts::toString);
            assertEquals(counts.best(), row.required("best").asDouble(), counts::toString);
            assertEquals(counts.mean(), row.required("meanTheory").asDouble(), 1e-9, counts::toString);
            assertEquals(counts.mean(), row.required("mean").asDouble(), counts.tolerance(), counts::toString);
            assertEquals(counts.worst(), row.required("worstTheory").asDouble(), counts::toString);
            assertEquals(counts.worst(), row.required("worst").asDouble(), counts::toString);
        }
    }

    /// With five live nodes, Bully and the ring have six nodes. Bully sends 15 questions, 10 answers and 5
    /// announcements. A starter on the ring causes 6 + 5 messages, of which 10 arrive and are acknowledged.
    @Test
    void giveTheWorstCasesByLiveNodes() {
        JsonNode rows = study("1..2").required("worstByLiveNodes");

        assertEquals(List.of(30, 11, 14, 30, 55, 20), column(rows, "messages"));
        assertEquals(List.of(30, 21, 14, 30, 105, 20), column(rows, "withAcks"));
    }

    /// Bully has four starters after the crash, five false alarms, and all starters at once. The ring has four
    /// starters, and all at once. Chang–Roberts has rising and falling ids, a ring for each seed, and five starters.
    @Test
    void holdInEveryElectionOfEachSituation() {
        JsonNode rows = study("1..2").required("situations");

        assertEquals(List.of(4, 5, 1, 4, 1, 1, 1, 2, 5), column(rows, "elections"));
        assertEquals(List.of(0, 0, 0, 0, 0, 0, 0, 0, 0), column(rows, "difference"));
    }

    /// Each case whose cost depends on the starter gets a second line. The ring costs the same for each starter.
    @Test
    void areDrawnWithTheBestCase() {
        String figure = Shell.in(directory)
                .run("measure", "elections", "--sizes", "4,5", "--svg", "-")
                .out();

        assertTrue(figure.contains("Bully, best case: m + 1"), figure);
        assertFalse(figure.contains("ring, best case"), figure);
    }

    @ParameterizedTest
    @CsvSource({"'4,8', false", "'16,17,18', true"})
    @Tag("proof")
    void explainTheGrowthOnlyBesideItsColumn(String sizes, boolean hasColumn) {
        String report = Shell.in(directory)
                .run("measure", "elections", "--sizes", sizes, "--seeds", "1", "--details")
                .out();

        assertEquals(hasColumn, report.contains(" growth"));
        assertEquals(hasColumn, report.contains("Growth:"));
    }

    private static List<Integer> column(JsonNode rows, String key) {
        return rows.valueStream().map(row -> row.required(key).asInt()).toList();
    }
}
