package dsim.scenarios.program.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.request.RecordSource;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// Which Python processes of a run have the same `hash()` of a string.
class HashSeedsIT {

    private static final String LINK = "watch: [{line: 'add (.*)', link: $1}]";

    private PythonLab lab;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("peer.py", """
            print("hash", hash("peer"))
            print("add p1")
            time.sleep(99)
            """);
    }

    private void scenario(String keys, String more) throws IOException {
        lab.write("s.yaml", "stop: {at: 3s}\nnodes: {p: {python: peer.py, count: 10, " + keys + "}}\n" + more);
    }

    /// The hashes that the processes print, in the order of their starts.
    private List<String> hashes(String command) {
        Shell.Said said = lab.dsim(command + " --narrate");
        return Pattern.compile("hash (-?\\d+)")
                .matcher(said.out())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "disk: own | 1",
                "hash: own | 10",
                LINK + " | 10",
                LINK + ", hash: shared | 1",
                LINK + ", edition: 7 | 1",
                "hash: own, edition: 7 | 8"
            })
    @Tag("proof")
    void tenNodesHaveSoManyHashes(String keys, long distinct) throws IOException {
        scenario(keys, "");

        List<String> hashes = hashes("run s.yaml");

        assertThat(hashes).hasSize(10);
        assertThat(hashes.stream().distinct().count()).isEqualTo(distinct);
    }

    @Test
    @Tag("proof")
    void aRestartedNodeGetsAnotherHashSeed() throws IOException {
        scenario(LINK, "faults: [{at: 1s, crash: p1}, {at: 2s, restart: p1}]");

        assertThat(hashes("run s.yaml")).hasSize(11).doesNotHaveDuplicates();
    }

    @Test
    @Tag("proof")
    void theSeedShufflesTheHashSeedsAndTheRecordStoresTheKey() throws IOException {
        scenario(LINK, "");

        List<String> first = hashes("run s.yaml --seed 1 --out saved");

        assertThat(hashes("run s.yaml --seed 1")).isEqualTo(first);
        assertThat(hashes("run s.yaml --seed 2")).isNotEqualTo(first);
        assertThat(Files.readString(lab.directory().resolve("saved/run.json"))).contains("hash: own");
        assertThat(lab.dsim("replay saved --run-programs").exitCode()).isEqualTo(ExitCode.OK);
    }

    /// The record has three peers, of which p3 crashes. Here, p1 links to a peer only if their hashes differ.
    @ParameterizedTest
    @CsvSource({"'', 1", "' --set nodes.p.hash=shared', 0"})
    void measureAlphaGivesAnOldRecordTheNewDefault(String options, int links) throws IOException {
        Files.copy(
                Path.of("src/test/resources/releases/0.17.0/files/dead-peer/run.json"),
                Files.createDirectory(lab.directory().resolve("old")).resolve("run.json"));
        lab.write("peer.py", """
            own = socket.socket(type=socket.SOCK_DGRAM)
            own.bind(("127.0.0.1", 6000 + int(sys.argv[1])))
            own.sendto(b"%d" % hash("peer"), ("127.0.0.1", 6001))
            while True:
                theirs, sender = own.recvfrom(99)
                if int(theirs) != hash("peer"):
                    print("add", sender)
            """);

        Shell.Said said = lab.dsim("measure alpha old --run-programs --seeds 1..1 --json" + options);

        assertThat(JsonMapper.shared()
                        .readTree(said.out())
                        .at("/overlays/0/edges")
                        .asInt(-1))
                .as(said.err())
                .isEqualTo(links);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"edition: 7 | 1", "edition: 7, hash: shared | 0"})
    void aRecordKeepsTheEditionAndTheHashThatItsUserWrote(String keys, int changedKeys) throws IOException {
        scenario(keys, "");
        hashes("run s.yaml --nodes 1 --out saved");

        RecordSource record =
                (RecordSource) new Resolver(Shell.in(lab.directory()).console(), Consent.NEEDLESS)
                        .run("saved")
                        .source();

        assertThat(record.todaysDefaults())
                .hasSize(changedKeys)
                .allMatch(edit -> edit.path().equals("nodes.p.hash"));
    }

    @Test
    void serversThatCannotFitIntoMemoryAreRefused() {
        long eightGibibytes = 8L << 30;

        assertThatCode(() -> HashMemory.requireOneRun(200, eightGibibytes)).doesNotThrowAnyException();
        assertThatThrownBy(() -> HashMemory.requireOneRun(499, eightGibibytes))
                .isInstanceOf(ProgramException.class)
                .hasMessageContaining("hash: shared");
    }
}
