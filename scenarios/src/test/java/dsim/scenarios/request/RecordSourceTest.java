package dsim.scenarios.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreeDifference;
import dsim.scenarios.yaml.YamlText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The scenario that a record gives to a further command.
class RecordSourceTest {

    private static final String SCENARIO = "{stop: {at: 2s}, nodes: {p: {run: bully, count: 2}}}";
    private static final Path RELEASES = Path.of("src/test/resources/releases");
    private static final String HASH = "(?<=\"sha256\": \")[0-9a-f]*";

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
        Path files = RELEASES.resolve("0.17.0/files");
        Files.copy(files.resolve("peer.py"), directory.resolve("peer.py"));
        Files.copy(
                files.resolve(record).resolve("run.json"),
                Files.createDirectory(directory.resolve("old")).resolve("run.json"));
        return open(directory, "old");
    }

    /// Copies a record of a release, and changes its text. The copy has a valid hash.
    private RecordSource rewritten(String record, UnaryOperator<String> change) throws IOException {
        String text = change.apply(Files.readString(RELEASES.resolve(record).resolve("run.json")));
        String hash = Hashing.sha256()
                .hashString(text.replaceFirst(HASH, ""), StandardCharsets.UTF_8)
                .toString();
        Files.writeString(directory.resolve("old.json"), text.replaceFirst(HASH, hash));
        return open(directory, "old.json");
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

    /// The user of 0.17.0 wrote neither an edition nor a hash, and got the edition 7.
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

    /// The record has 18 nodes and stores no original. The lab of 0.12.0 had 16 nodes, and no `recheck` yet.
    @Test
    void findsItsOriginalAmongTheScenariosOfItsRelease() throws IOException {
        RecordSource record = rewritten("0.12.0/files/chord-larger", text -> text);

        Tree.Mapping original =
                YamlText.mapping(record.original().orElseThrow()).orElseThrow();

        assertEquals(Optional.of("16"), original.mappingsIn("nodes").get("n").text("count"));
        assertEquals(Optional.of("2min..20min"), original.text("stop", "done-between"));
        assertEquals(Optional.empty(), original.text("stop", "recheck"));
    }

    /// Both groups ran in the edition 7: one by the default of 0.22.0, and the other by `--set`.
    @Test
    void addsItsEditionToTheOriginalOnlyWhereTheUserWroteNone() throws IOException {
        Files.copy(RELEASES.resolve("0.22.0/files/exchange.py"), directory.resolve("exchange.py"));
        String history = """
            "edits": [{"path": "nodes.b.edition", "value": "7", "author": "user", "option": "--set",
                       "argument": "nodes.b.edition=7"}],
            "original": "nodes: {a: {python: exchange.py listen}, b: {python: exchange.py call, edition: 6}}"
            """;
        RecordSource record = rewritten("0.22.0/files/exchange", text -> text.replace("\"edits\": []", history));

        Tree.Mapping nodes = YamlText.mapping(record.original().orElseThrow())
                .flatMap(original -> original.mapping("nodes"))
                .orElseThrow();

        assertEquals(Optional.of("7"), nodes.text("a", "edition"));
        assertEquals(Optional.of("6"), nodes.text("b", "edition"));
    }

    /// The definition would give the latencies too, but it also spells out every default, such as `ties`.
    @Test
    void completesTheWrittenScenarioWithTheLatenciesOfAFileThatIsGone() throws IOException {
        RecordSource record = rewritten(
                "0.14.0/files/measured-latencies",
                text -> text.replace("read-from: delays.csv, values: [3ms, 5ms, 8ms]", "file: gone.csv"));

        Tree.Mapping scenario = YamlText.mapping(record.yaml()).orElseThrow();

        Tree.Mapping latency = scenario.mappingsIn("network").get("latency");
        assertEquals(Optional.of("[3ms, 5ms, 8ms]"), latency.value("values").map(FlowText::of));
        assertEquals(Optional.of("gone.csv"), latency.text("read-from"));
        assertEquals(Optional.empty(), scenario.text("ties"));
    }

    /// In 0.10.0, a client counted the handshake as a part of the round trip.
    @Test
    void completesTheWrittenScenarioWithTheBehaviourOfItsRelease() throws IOException {
        RecordSource record = rewritten("0.10.0/files/cristian-lab", text -> text);

        Tree.Mapping scenario = YamlText.mapping(record.yaml()).orElseThrow();

        assertThat(record.addedByMigration())
                .extracting(TreeDifference::path)
                .contains("nodes.phone.params.connect-first");
        assertEquals(
                Optional.of("false"), scenario.mappingsIn("nodes").get("phone").text("params", "connect-first"));
        assertEquals(Optional.empty(), scenario.text("ties"));
    }

    /// The device stands for a pipe.
    @Test
    void readsOnlyRegularFilesForItsSavedOptions() throws IOException {
        RecordSource record = saved("--nodes 3");

        ResourceLoader before = record.beforeOptions().orElseThrow().files();

        assertThrows(IllegalArgumentException.class, () -> before.read("/dev/null"));
        assertThat(record.files().read("/dev/null")).isEmpty();
    }

    @Test
    void protectsAFileThatASavedOptionReadsFromOutputs() throws IOException {
        RecordSource before = saved("--nodes 3").beforeOptions().orElseThrow();
        Path file = Files.writeString(directory.resolve("delays.csv"), "5");

        assertThat(before.files().read("delays.csv")).asString().isEqualTo("5");

        assertTrue(before.workspace.inputs().contain(file, directory, false));
    }

    @Test
    void showsADivergenceOnlyIfNobodyHasEditedTheRecord() throws IOException {
        RecordSource intact = rewritten(
                "0.14.0/files/measured-latencies", text -> text.replace("values: [3ms, 5ms, 8ms]", "values: [9ms]"));
        assertThat(intact.execute().divergence()).isPresent();

        Path file = directory.resolve("old.json");
        Files.writeString(file, Files.readString(file).replace("[9ms]", "[7ms]"));
        RecordSource edited = open(directory, "old.json");

        assertThrows(UsageException.class, edited::execute);
    }
}
