package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.MoreCollectors;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Each theory column of {@code measure elections} equals the measured column, and a count that was worked out on paper for
 * five nodes. Bully and the ring have lost their highest node.
 *
 * <ul>
 *   <li>Bully: p4 asks p5 and tells four nodes, which makes 5. If p3 starts, two questions and an answer come first, which
 *       makes 8. Likewise p2 causes 13, and p1 causes 20. The mean is 46 / 4.
 *   <li>Ring: five ELECTION, one of them to the dead node, and four COORDINATOR make 9 for each starter.
 *   <li>Chang–Roberts with one starter: 0 to 4 hops to the highest node, and then two laps of 5.
 *   <li>Chang–Roberts with all starters: rising ids travel 1 + 1 + 1 + 1 + 5 hops, and falling ids 1 + 2 + 3 + 4 + 5. The
 *       k-th highest id travels 5 / k hops on average, which makes 137 / 12. The announcement adds 5.
 * </ul>
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ElectionTheoryColumnsTest {

    private JsonNode study = MissingNode.getInstance();

    @BeforeAll
    void measure(@TempDir Path directory) {
        study = JsonMapper.shared()
                .readTree(Shell.in(directory)
                        .run("measure", "elections", "--sizes", "5", "--seeds", "1..100", "--json")
                        .out());
    }

    /** The last column is the tolerance of the measured mean: four standard errors for 100 random rings, and else 0. */
    @ParameterizedTest
    @CsvSource({
        "oneStarts, Bully,          5, 11.5,       20, 0",
        "oneStarts, ring,           9,  9,          9, 0",
        "oneStarts, Chang–Roberts, 10, 12,         14, 0",
        "allStart,  Bully,         20, 20,         20, 0",
        "allStart,  ring,          36, 36,         36, 0",
        "allStart,  Chang–Roberts, 14, 16.4166667, 20, 0.6",
        "messages,  Bully,          5, 11.5,       20, 0",
        "messages,  ring,           9,  9,          9, 0",
        "messages,  Chang–Roberts, 14, 16.4166667, 20, 0.6"
    })
    void agreeWithTheCounts(String table, String algorithm, int best, double mean, int worst, double tolerance) {
        JsonNode row = study.required(table)
                .valueStream()
                .filter(each -> each.required("algorithm").asString().equals(algorithm))
                .collect(MoreCollectors.onlyElement());

        assertEquals(best, row.required("bestTheory").asDouble());
        assertEquals(best, row.required("best").asDouble());
        assertEquals(mean, row.required("meanTheory").asDouble(), 1e-6);
        assertEquals(mean, row.required("mean").asDouble(), tolerance);
        assertEquals(worst, row.required("worstTheory").asDouble());
        assertEquals(worst, row.required("worst").asDouble());
    }

    /**
     * With five live nodes, Bully and the ring have six nodes. Bully sends 15 questions, 10 answers and 5 announcements. A
     * starter on the ring causes 6 + 5 messages, of which 10 arrive and are acknowledged.
     */
    @ParameterizedTest
    @CsvSource({
        "0, Bully, 30, 30",
        "1, ring, 11, 21",
        "2, Chang–Roberts, 14, 14",
        "3, Bully, 30, 30",
        "4, ring, 55, 105",
        "5, Chang–Roberts, 20, 20"
    })
    void giveTheWorstCasesByLiveNodes(int index, String algorithm, int messages, int withAcks) {
        JsonNode row = study.required("worstByLiveNodes").required(index);

        assertEquals(algorithm, row.required("algorithm").asString());
        assertEquals(messages, row.required("messages").asDouble());
        assertEquals(withAcks, row.required("withAcks").asDouble());
    }
}
