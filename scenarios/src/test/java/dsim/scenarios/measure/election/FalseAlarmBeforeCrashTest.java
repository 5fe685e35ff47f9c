package dsim.scenarios.measure.election;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class FalseAlarmBeforeCrashTest {

    /// The event log of this seed has 48 election messages before the crash, and 42 after it.
    @Test
    void theCostOfTheElectionNamesBothOccasions(@TempDir Path directory) {
        String json = Shell.in(directory)
                .run("run", "bully-leader-crash", "--seed", "12", "--json")
                .out();

        String answer = JsonMapper.shared().readTree(json).get("answer").toString();

        assertThat(answer.replace('\u00a0', ' ')).contains("90 after a false alarm and after p7's crash");
    }
}
