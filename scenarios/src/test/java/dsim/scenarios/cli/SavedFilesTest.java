package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedFilesTest {

    private static final String TASK = "stop: {at: 2s}\nnodes: {p: {run: bully, count: 3}}\n";

    @TempDir
    Path directory;

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private String digest(String scenario, String options) throws IOException {
        write("task.yaml", scenario);
        Shell.Said said = dsim("run task.yaml --json" + options);
        said.assertSays(0);
        return said.out()
                .lines()
                .filter(line -> line.contains("\"digest\""))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "12 ms\n1.500 ms\n",
                "Pings of day 2\nhost;RTT (ms)\na;24\nb;#N/A\nc;3,0\n",
                """
                PING a (::1) 56 data bytes
                64 bytes from ::1: icmp_seq=1 time=24.0 ms
                64 bytes from ::1: icmp_seq=2 time=3 ms
                """,
                """
                PING6(56=40+8+8 bytes) 2001:db8::2 --> 2001:db8::7
                16 bytes from 2001:db8::7, icmp_seq=0 hlim=57 time=24.000 ms
                16 bytes from 2001:db8::7, icmp_seq=1 hlim=57 time=3.000 ms
                round-trip min/avg/max/std-dev = 3.000/13.500/24.000/10.500 ms
                """,
                "Antwort von 192.0.2.7: Bytes=32 Zeit=24ms TTL=56\nAntwort von 192.0.2.7: Zeit=3ms\nMinimum = 3ms\n",
                ",time_s,latency_s\n0,1,0.012\n1,2,0.0015000000000000002\n",
                "# delay_ms\n1.2e+01\n1.5e+00\n",
                "probe,rtt\n-,ms\n1,24\n2,3\n",
                "12 msec\n1.5MS\n",
                "delay\n12ms\n1,5ms\n",
                "12ms north\n1500µs south\n",
            })
    void readsLatencies(String table) throws IOException {
        write("delays.csv", table);

        assertEquals(
                digest(TASK + "network: {latency: {dist: empirical, values: [12ms, 1.5ms]}}", ""),
                digest(TASK + "network: {latency: {dist: empirical, file: delays.csv}}", ""));
    }

    @Test
    void saysInTheReportThatRoundTripsAreHalved() throws IOException {
        write("delays.csv", "rtt (ms)\n24\n3\n");
        write("task.yaml", TASK + "network: {latency: {dist: empirical, file: delays.csv}}");

        String json = dsim("run task.yaml --json --html page.html").out();

        assertTrue(json.contains("round trips, halved"), json);
        assertTrue(Files.readString(directory.resolve("page.html")).contains("round trips, halved"));
    }

    @Test
    void takesTheExtensionOfAScenarioInCapitals() throws IOException {
        write("task.YAML", "scenario: task\n" + TASK);

        dsim("run task.YAML").assertSays(0, "task, seed 1");
    }

    @Test
    void findsAFileBesideItsScenarioFirst() throws IOException {
        Files.createDirectory(directory.resolve("lab"));
        write("lab/base.yaml", TASK + "network: {latency: {dist: empirical, file: delays.txt}}");
        write("delays.txt", "1ms");
        String inWorkingDirectory = digest("use: lab/base.yaml", "");
        write("lab/delays.txt", "40ms");

        assertEquals(digest(TASK + "network: {latency: {dist: empirical, values: [1ms]}}", ""), inWorkingDirectory);
        assertEquals(
                digest(TASK + "network: {latency: {dist: empirical, values: [40ms]}}", ""),
                digest("use: lab/base.yaml", ""));
    }

    @Test
    void keepsTheFileOfLatenciesInAFailingScenario() throws IOException {
        Files.createDirectory(directory.resolve("lab"));
        write("lab/delays.txt", "40ms");
        write(
                "lab/s.yaml",
                TASK
                        + "network: {latency: {dist: empirical, file: delays.txt}}\n"
                        + "expect: [{sometimes: election-restarted}]");

        dsim("hunt lab/s.yaml --seeds 1..1").assertSays(1);

        try (Stream<Path> files = Files.walk(directory)) {
            Path saved = files.filter(file -> file.toString().endsWith(".yaml") && !file.endsWith("lab/s.yaml"))
                    .findFirst()
                    .orElseThrow();
            dsim("check " + directory.relativize(saved)).assertSays(0);
        }
    }

    @Test
    void readsACompressedGraph() throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("star.gz")))) {
            out.write("a b c d".getBytes(StandardCharsets.UTF_8));
        }

        dsim("measure powerlaw star.gz --format adjlist --bootstrap 0").assertSays(0, "4 nodes");
    }

    @Test
    void namesTheLineOfAQuotationMark() throws IOException {
        write("quoted.csv", "name,degree\n\"a\nb\",3\n\n# note\n\"d\" x,5\ne,7\n");

        dsim("measure powerlaw quoted.csv").assertSays(2, "line 6");
    }

    @Test
    void asksForOneOfTwoColumnsOfLatencies() throws IOException {
        write("delays.csv", "12ms,2ms\n15ms,3ms\n");
        write("task.yaml", TASK + "network: {latency: {dist: empirical, file: delays.csv}}");

        dsim("run task.yaml").assertSays(2, "column 1 or column 2");
        dsim("run task.yaml --set network.latency.column=2 --out run").assertSays(0, "read column 2: 2 rows");
        dsim("replay run").assertSays(0, "identical");
    }

    @Test
    void readsOtherFormsOfAScenario() throws IOException {
        String clean = digest(TASK, "");

        assertEquals(clean, digest(TASK.replace(": {", ":\t{").replace("\n", "\t# note\n"), ""));
        assertEquals(clean, digest(TASK.replace("run: bully", "<<: [{run: bully, count: 9}, {run: ring}]"), ""));
        assertEquals(clean, digest("#" + "😀".repeat(600_000) + "x".repeat(3_000_000) + "\n" + TASK, ""));
    }

    @Test
    void setsAnEntryOfAListWithoutBrackets() throws IOException {
        String task = TASK + "network: {latency: {dist: empirical, values: [1ms]}}";

        assertEquals(digest(task.replace("1ms", "7ms"), ""), digest(task, " --set network.latency.values.0=7ms"));
    }

    @Test
    void refusesWithTheCause() throws IOException {
        write("later.yaml", "format: 99\nnovelty: 1\n" + TASK);
        write("words", "list");
        try (RandomAccessFile large =
                new RandomAccessFile(directory.resolve("large").toFile(), "rw")) {
            large.setLength(257L << 20);
        }

        dsim("run later.yaml").assertSays(2, "later release", "1 problem");
        dsim("run stra\ufffde").assertSays(2, "LC_ALL");
        dsim("@" + directory.resolve("words")).assertSays(2);
        dsim("run large").assertSays(2, "16 MiB");
        dsim("measure powerlaw large").assertSays(2, "256 MiB");
    }

    @Test
    void completesWordsThatAreAccepted() {
        dsim("completion").assertSays(0, "\"columns\" \"json\" \"off\"");
    }

    /// Fuzzing: `-Dfuzz.texts=N` tries more.
    @Tag("proof")
    @Test
    void readsOrRefusesAnyScenario() {
        List<String> pieces = Splitter.on('~')
                .splitToList("\n"
                        + "~\r"
                        + "~\t~ ~: ~- ~? ~,~{~}~[~]~\"~'~\\~\"\\UFFFFFFFF\"~\"\\U00110000\"~\"\\x~\"\\ud800\"~&a"
                        + " ~*a~<<: ~!~!%ff~|~>9~#~\n"
                        + "---\n"
                        + "~%YAML 1.~%TAG ~99999999999~😀~\u0085~\u2028~\ufeff~\0");
        ScenarioReader reader = new ScenarioReader(Shell.in(directory).console().algorithms());
        for (int seed = 0; seed < Integer.getInteger("fuzz.texts", 5000); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            StringBuilder text = new StringBuilder(seed % 3 == 0 ? "" : TASK);
            random.ints(1 + seed % 5, 0, pieces.size())
                    .forEach(piece -> text.insert(random.nextInt(text.length() + 1), pieces.get(piece)));

            assertDoesNotThrow(
                    () -> {
                        ParseResult result = reader.read("task.yaml", text.toString());
                        assertTrue(result.scenario().isPresent()
                                || result.problemReport().contains("task.yaml"));
                    },
                    "seed " + seed + ": " + text);
        }
    }

    @Test
    void flagsCopiesForeignSeedsAndMissingStudents() throws IOException {
        write("task.yaml", TASK);
        write("class.csv", "name,seed\nAda,su:1000001\nBob,su:1000002\n");
        dsim("run task.yaml --seed su:1000001 --out ada");
        dsim("run task.yaml --seed su:1000001 --out copy");
        dsim("run task.yaml --seed su:1000002 --out bob");
        dsim("run task.yaml --seed 1000002 --out other");

        dsim("replay ada bob --against task.yaml --seeds-from class.csv").assertSays(0, "2 of 2", "Ada");
        dsim("replay ada bob copy --against task.yaml")
                .assertSays(1, "same seed as copy", "same seed as ada", "1 of 3");
        dsim("replay ada other --against task.yaml --seeds-from class.csv")
                .assertSays(1, "not in the list", "Bob", "1 of 2 records accepted, 1 missing");
    }

    @Test
    void keepsTheNameOfADownloadedScenarioAndWarnsOnce() throws IOException {
        write("task.yaml", "scenario: task\n" + TASK);
        write("task (1).yaml", "scenario: task\n" + TASK);

        Shell.Said said = Shell.in(directory).run("run", "task (1).yaml", "--out", "record");

        said.assertSays(0, "task, seed");
        assertEquals(2, (said.out() + said.err()).split("the name differs", -1).length);
        dsim("replay record --against task.yaml").assertSays(0);
        assertEquals("task", Scenario.parse("scenario: task\n" + TASK).name());
        assertEquals("scenario", Scenario.parse("scenario: ../task\n" + TASK).name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e308", "1.7976931348623157e308", "1e308\n1e308\n0.5"})
    void saysThatAComparisonDoesNotConverge(String huge) throws IOException {
        write("values.txt", "1\n2\n3\n5\n8\n".repeat(60) + huge);

        dsim("measure powerlaw values.txt --bootstrap 0").assertSays(2, "does not converge");
    }

    @Test
    void doesNotNameAVariantAfterTheFileThatItUses() throws IOException {
        write("task.yaml", "scenario: task\n" + TASK);
        write("variant.yaml", "use: task.yaml\nseed: 2\n");

        Shell.Said said = dsim("run variant.yaml");

        said.assertSays(0, "variant, seed 2");
        assertEquals("", said.err());
    }
}
