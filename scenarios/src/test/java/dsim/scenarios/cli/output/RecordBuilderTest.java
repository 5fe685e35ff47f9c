package dsim.scenarios.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.storage.EditHistory;
import dsim.scenarios.storage.PageRecord;
import dsim.scenarios.storage.StoredRecord;
import dsim.scenarios.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordBuilderTest {

    private static final String SCENARIO = """
            nodes: {p: {run: bully, count: 3}}
            stop: {at: 5s}
            expect: [{finally: leader-agreed}]
            """;

    @TempDir
    private Path directory;

    private EditHistory historyOf(String command) throws IOException, BrokenRecordException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        new Commands(directory).run(command + " --html page.html").assertSays(ExitCode.OK);
        byte[] record = PageRecord.extract(Files.readString(directory.resolve("page.html")));
        return StoredRecord.parse(record).history().orElseThrow();
    }

    @Test
    void keepsTheOriginalScenarioIfAnOptionHasChangedIt() throws IOException, BrokenRecordException {
        EditHistory history = historyOf("run s.yaml --nodes 4");

        assertThat(history.written()).contains("count: 4");
        assertThat(history.original().orElseThrow()).contains("count: 3");
    }

    @Test
    void doesNotRepeatAnUnchangedScenario() throws IOException, BrokenRecordException {
        assertThat(historyOf("run s.yaml").original()).isEmpty();
    }
}
