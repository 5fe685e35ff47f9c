package dsim.scenarios.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scenario that a record gives to a further command. */
class RecordSourceTest {

    private static final String SCENARIO = "{stop: {at: 2s}, nodes: {p: {run: bully, count: 2}}}";

    private final Path directory;

    RecordSourceTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private static RecordSource open(Path directory, String name) {
        return (RecordSource) new Resolver(Shell.in(directory).console(), Consent.NEEDLESS)
                .run(name)
                .source();
    }

    private RecordSource saved(String options) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        new Commands(directory).run("run s.yaml --out saved " + options).assertSays(ExitCode.OK);
        Files.delete(directory.resolve("s.yaml"));
        return open(directory, "saved");
    }

    private RecordSource released(String record) throws IOException {
        Path files = Path.of("src/test/resources/releases/0.17.0/files");
        Files.copy(files.resolve("peer.py"), directory.resolve("peer.py"));
        Files.copy(
                files.resolve(record).resolve("run.json"),
                Files.createDirectory(directory.resolve("old")).resolve("run.json"));
        return open(directory, "old");
    }

    private static Optional<String> ofGroup(String yaml, String key) {
        return YamlText.mapping(yaml)
                .flatMap(scenario -> scenario.mapping("nodes"))
                .flatMap(nodes -> nodes.text("p", key));
    }

    @Test
    void knowsItsScenarioBeforeAndAfterTheOptions() throws IOException {
        RecordSource record = saved("--nodes 3 --seed 7 --until 1s");

        RecordSource before = record.beforeOptions().orElseThrow();

        assertEquals(Optional.of("3"), ofGroup(record.yaml(), "count"));
        assertThat(record.edits()).extracting(Edit::path).contains("nodes.p.count");
        assertEquals(Optional.of(Duration.ofSeconds(1)), record.cut());
        assertEquals(Optional.of("2"), ofGroup(before.yaml(), "count"));
        assertEquals(
                Optional.of("7"), YamlText.mapping(before.yaml()).orElseThrow().text("seed"));
        assertThat(before.edits()).isEmpty();
        assertEquals(record.yaml(), before.asSaved().yaml());
    }

    @Test
    void isItsOwnOriginalWithoutOptions() throws IOException {
        RecordSource record = saved("");

        assertEquals(Optional.of("2"), ofGroup(record.original().orElseThrow(), "count"));
        assertThat(record.todaysDefaults()).isEmpty();
    }

    /** The user of 0.17.0 wrote neither an edition nor a hash, and got the edition 7. */
    @Test
    void keepsTheEditionOfAnEarlierReleaseUnlessACommandAsksForTodaysDefaults() throws IOException {
        RecordSource record = released("dead-peer");

        assertEquals(Optional.of("7"), ofGroup(record.yaml(), "edition"));
        assertEquals(Optional.empty(), ofGroup(record.yaml(), "reads"));
        assertThat(record.todaysDefaults()).extracting(Edit::path).containsExactly("nodes.p.edition", "nodes.p.hash");
    }

    @Test
    void findsItsProgramsFromAnotherDirectory() throws IOException {
        released("dead-peer");
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));

        String folder = ofGroup(open(elsewhere, "../old").yaml(), "folder").orElseThrow();

        assertThat(elsewhere.resolve(folder).resolve("peer.py")).exists();
    }

    @Test
    void findsNoDivergenceInARunThatRepeats() throws IOException {
        assertEquals(Optional.empty(), saved("--until 1s").execute().divergence());
    }

    @Test
    void givesNoScenarioOfAnEditedRecord() throws IOException {
        saved("");
        Path file = directory.resolve("saved/run.json");
        Files.writeString(file, Files.readString(file).replace("count: 2", "count: 3"));

        assertThrows(UsageException.class, () -> open(directory, "saved").yaml());
    }
}
