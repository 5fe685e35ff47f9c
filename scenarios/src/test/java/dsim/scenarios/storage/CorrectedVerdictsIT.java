package dsim.scenarios.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Replays files in which release 0.19.0 has stored a wrong verdict or answer.
class CorrectedVerdictsIT {

    private static final Path RELEASE =
            Path.of("src/test/resources/releases/0.19.0").toAbsolutePath();

    private static Shell.Said replay(String file) {
        return Shell.in(RELEASE.resolve("files")).run("replay", file, "--run-programs", "--json");
    }

    private static JsonNode identicalReplay(String file, String... corrections) {
        Shell.Said said = replay(file);
        said.assertSays(ExitCode.OK, "identical: ");
        said.assertSays(ExitCode.OK, corrections);
        return JsonMapper.shared().readTree(said.out());
    }

    /// The record and its event log call the three announcements `Data`.
    @Test
    void countsTextThatEndsWithAZeroByItsType() {
        PythonLab.assumePython();

        JsonNode metrics = identicalReplay("zero-ended", "revision 46").path("metrics");

        assertEquals(3, metrics.at("/messages.by-type/COORDINATOR").asInt());
        assertEquals(3, metrics.at("/election.messages/total").asInt());
    }

    @Test
    @Tag("proof")
    void passesALeaderThatIsNamedByItsMachine() {
        PythonLab.assumePython();

        assertEquals(
                "pass",
                identicalReplay("machine-leads", "revision 46").path("verdict").asString());
    }

    /// In the first record a rule has missed the messages, and in the second a crash has missed the leader.
    @ParameterizedTest
    @ValueSource(strings = {"zero-ended-rule", "machine-crashes"})
    @Tag("proof")
    void namesTheCorrectionOfARecordThatDiverges(String file) {
        PythonLab.assumePython();

        replay(file).assertSays(ExitCode.DIVERGED, "revision 47");
    }

    @Test
    void failsAnOpenDeadlineIfOnlyACancelledTimerIsLeft() {
        assertEquals(
                "fail",
                identicalReplay("cancelled-timer", "revision 48")
                        .path("verdict")
                        .asString());
    }

    /// The member with 17 days has led. The member with 150 days has only answered OK.
    @Test
    void doesNotTakeAnOkAsProofOfALeader() {
        JsonNode report = identicalReplay("../recordings/live-bully-wrong-order.rec");

        assertThat(report.findValuesAsString("state"))
                .contains("probably leads")
                .doesNotContain("leads");
    }
}
