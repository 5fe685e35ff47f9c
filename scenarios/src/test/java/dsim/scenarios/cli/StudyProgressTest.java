package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class StudyProgressTest {

    @TempDir
    private Path directory;

    /// With 1,000 peers at 500 kbit/s, N F/(u_s + N u) = 15,000,000/530 s.
    @Test
    void showsTheLeastTimesOfADistributionBeforeItsTrials() {
        Shell.Said said = Shell.in(directory)
                .runUntil(
                        "28,302",
                        ("measure distribution --sizes 10,100,1000 --file-size 15Gbit --server-up 30Mbps"
                                        + " --peer-down 2Mbps --peer-up 500kbps,1Mbps,2Mbps --jobs 1")
                                .split(" ", -1));

        assertTrue(said.out().replaceAll(" +", " ").contains("1,000 500,000 28,302 14,563 7,500"), said.out());
    }

    @Test
    void namesTheDecimalCommaInAListOfRates() {
        Shell.in(directory)
                .with("COLUMNS", "500")
                .run("measure", "distribution", "--peer-up", "1,5Mbps")
                .assertSays(2, "the decimal separator is a dot");
    }

    @Test
    void keepsTheLeastTimesOutOfJsonAndCsv() {
        String command = "measure distribution --sizes 2 --runs 1 --file-size 1Gbit --peer-up 1Mbps,2Mbps ";
        Shell.Said json = Shell.in(directory).run((command + "--json").split(" ", -1));
        Shell.Said csv = Shell.in(directory).run((command + "--csv -").split(" ", -1));

        JsonNode rows = new ObjectMapper().readTree(json.out()).get("distribution");
        assertEquals(List.of("1000000", "2000000"), rows.findValuesAsString("peerUp"));
        assertEquals(2.0 / 12, rows.get(0).get("peerBound").asDouble(), 1e-3); // N u / (u_s + N u)
        assertEquals(4.0 / 14, rows.get(1).get("peerBound").asDouble(), 1e-3);
        assertEquals(5, csv.out().lines().count(), csv.out());
        assertTrue(json.err().contains("167") && csv.err().contains("167"), json.err());
    }

    @Test
    void printsTheLeastTimesOfATextReportOnStandardOutput() {
        Shell.Said said = Shell.in(directory)
                .run("measure distribution --sizes 2 --runs 1 --file-size 15Gbit --peer-down 2Mbps".split(" ", -1));

        assertTrue(said.out().contains("7500"), said.out());
        assertFalse(said.err().contains("7500"), said.err());
    }
}
