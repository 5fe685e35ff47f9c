package dsim.scenarios.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.JournalReport;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalTest {
    private static final Build BUILD = new Build("0.18.0", "0123456789ab");
    private static final String POINT = "abc";

    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("runs.jsonl");
    }

    private static RunSummary run(int seed) throws Exception {
        return run(seed, "α");
    }

    private static RunSummary run(int seed, String metric) throws Exception {
        return RunSummary.parse(JsonReader.object("""
            {"seed": %d, "verdict": "pass", "digest": "d", "events": 7, "virtualNanos": 9, "failed": [], "metrics": {"%s": 2.5}}
            """.formatted(seed, metric)));
    }

    private void store(int... seeds) throws Exception {
        try (Journal journal = Journal.open(file(), BUILD, List.of(), false)) {
            for (int seed : seeds) {
                journal.keep(POINT, run(seed), ImmutableMap.of("run", "detail " + seed));
            }
        }
    }

    private List<Integer> storedSeeds() throws Exception {
        try (Journal journal = Journal.open(file(), BUILD, List.of(), false)) {
            return IntStream.rangeClosed(1, 9)
                    .filter(seed -> journal.find(POINT, Seed.of(seed)).isPresent())
                    .boxed()
                    .toList();
        }
    }

    @Test
    void returnsTheSummaryAndTheDetailsOfAnEarlierCommand() throws Exception {
        store(1, 2);
        store(3);

        try (Journal journal = Journal.open(file(), BUILD, List.of(), false)) {
            assertEquals(Optional.of(ImmutableMap.of("run", "detail 2")), journal.details(POINT, Seed.of(2)));
            assertEquals(Optional.of(run(2)), journal.find(POINT, Seed.of(2)));
            assertEquals(Optional.empty(), journal.find("other", Seed.of(2)));
        }
    }

    /// Stores a run of a program, and returns whether the journal had it already.
    private boolean reuses(String command, String program, boolean finishes) throws Exception {
        Files.writeString(directory.resolve("a.py"), program);
        Scenario scenario = Resolver.forReading(Shell.in(directory).console())
                .scenario("s.yaml", "{stop: {at: 1s}, nodes: {p: {python: a.py}}}")
                .unchanged()
                .read()
                .orThrow();
        try (Journal journal = Journal.open(file(), BUILD, List.of(command), false)) {
            String key = journal.keyOf(scenario, "text");
            boolean isKept = journal.find(key, Seed.of(1)).isPresent();
            journal.keep(key, run(1), ImmutableMap.of());
            if (finishes) {
                journal.finish();
            }
            return isKept;
        }
    }

    @Test
    void offersRunsOfProgramsOnlyToContinueTheirCommand() throws Exception {
        PythonLab.assumePython();
        store(1);

        assertEquals(
                List.of(false, false, false, true, false),
                List.of(
                        reuses("interrupted", "pass", false),
                        reuses("other", "pass", true),
                        reuses("interrupted", "edited = 1", false),
                        reuses("interrupted", "pass", true),
                        reuses("interrupted", "pass", true)));
        assertEquals(List.of(1), storedSeeds());
        assertEquals(
                6, JournalReport.of(file(), BUILD).data().orElseThrow().rows().size());
    }

    @Test
    @Tag("proof")
    void keepsAllCompleteRunsWhereverItIsTorn() throws Exception {
        store(1, 2);
        String whole = Files.readString(file());
        int endOfFirstRun = whole.lastIndexOf('\n', whole.length() - 2);

        for (int length = 0; length <= whole.length(); length++) {
            Files.writeString(file(), whole.substring(0, length));
            store(3);

            List<Integer> expected = length < endOfFirstRun
                    ? List.of(3)
                    : length < whole.length() - 1 ? List.of(1, 3) : List.of(1, 2, 3);
            assertEquals(expected, storedSeeds(), "torn after " + length + " characters");
        }
    }

    @Test
    void findsRunsThatCrossTheEndsOfItsChunks() throws Exception {
        String detail = "α".repeat(50_000);
        try (Journal journal = Journal.open(file(), BUILD, List.of(), false)) {
            for (int seed = 1; seed <= 3; seed++) {
                journal.keep(POINT, run(seed), ImmutableMap.of("long", detail));
                assertEquals(Optional.of(run(1)), journal.find(POINT, Seed.of(1)));
            }
        }
        store(4);

        assertEquals(List.of(1, 2, 3, 4), storedSeeds());
    }

    @Test
    void losesOnlyADamagedLine() throws Exception {
        store(1, 2, 3);

        Files.writeString(file(), Files.readString(file()).replace("detail 2", "detail 7"));

        assertEquals(List.of(1, 3), storedSeeds());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void opensAfterAnEditorOnWindowsHasSavedIt(String charset) throws Exception {
        store(1, 2);

        Files.writeString(file(), "\ufeff" + Files.readString(file()).replace("\n", "\r\n"), Charset.forName(charset));

        assertEquals(List.of(1, 2), storedSeeds());
    }

    @Test
    void canBeConcatenated() throws Exception {
        store(1);
        String first = Files.readString(file());
        Files.delete(file());
        store(2);

        Files.writeString(file(), first + Files.readString(file()));

        assertEquals(List.of(1, 2), storedSeeds());
        assertEquals(
                2, JournalReport.of(file(), BUILD).data().orElseThrow().rows().size());
    }
}
