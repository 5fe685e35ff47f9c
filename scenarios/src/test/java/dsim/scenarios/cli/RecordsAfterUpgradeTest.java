package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.storage.StoredRecord;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.Sample;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A student who has made a record with an earlier release can repeat the command, and is not blamed for our
/// corrections.
@Tag("proof")
class RecordsAfterUpgradeTest {

    private static final Path RELEASES = Path.of("src/test/resources/releases");

    /// The records whose verdict was wrong, each with the exit code of the corrected verdict.
    private static final ImmutableMap<Path, Integer> CORRECTED = ImmutableMap.of(
            Path.of("0.19.0/files/machine-leads"), ExitCode.OK,
            Path.of("0.19.0/files/cancelled-timer"), ExitCode.FAILED);

    @TempDir
    private Path directory;

    static List<Path> records() throws IOException {
        try (Stream<Path> files = Files.walk(RELEASES)) {
            return files.filter(file -> file.endsWith("run.json"))
                    .map(file -> RELEASES.relativize(file.getParent()))
                    .filter(record -> record.getName(0).toString().matches("0\\.(9|[1-9][0-9])\\..*"))
                    .filter(record -> !Sample.BEFORE_RELEASE.isTaken()
                            || StoredReleases.isRecent(record)
                            || CORRECTED.containsKey(record))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("records")
    void theCommandCanBeRepeated(Path record) throws IOException, BrokenRecordException {
        StoredRecord stored = copy(record);

        int ofVerdict = "fail".equals(stored.fields().get("verdict")) ? ExitCode.FAILED : ExitCode.OK;
        assertExitCodeOrACorrection(CORRECTED.getOrDefault(record, ofVerdict), run(stored), stored);

        assertEquals(stored.text(), Files.readString(directory.resolve("saved/run.json")));
        assertEquals(
                ExitCode.USAGE, run(stored, "--set", "network.latency=77ms").exitCode());
    }

    @ParameterizedTest
    @MethodSource("records")
    void onlyAStudentsOwnChangeIsRejected(Path record) throws IOException, BrokenRecordException {
        StoredRecord stored = copy(record);

        Shell.Said said = Shell.in(directory).run("replay", "saved", "--run-programs", "--against", scenario(stored));

        if (stored.changes().orElseThrow().values().isEmpty()) {
            assertExitCodeOrACorrection(CORRECTED.getOrDefault(record, ExitCode.OK), said, stored);
        } else {
            assertEquals(ExitCode.FAILED, said.exitCode(), said.out());
        }
    }

    /// A lab's inputs set more values than a record of 0.16.0 lists.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            berkeley-times | berkeley --clock 13:15:15,13:15:05,13:16:07                       | --every 9s
            cristian-time  | cristian --clock server=10:54:28.342 --latency 10ms --min-delay 8ms | --clock phone=9:00
            chord-ids      | chord --bits 7 --ids 16,32,45,80,96,112 --key 42 --starter 80     | --value ripe
            """)
    void aCommandWithTheInputsOfALabCanBeRepeated(String record, String command, String change)
            throws IOException, BrokenRecordException {
        StoredRecord stored = copy(Path.of("0.16.0/files", record));
        String line = "run " + command + " --out saved";

        Shell.in(directory).run(line.split(" ")).assertSays(ExitCode.OK);

        assertEquals(stored.text(), Files.readString(directory.resolve("saved/run.json")));
        Shell.in(directory).run((line + " " + change).split(" ")).assertSays(ExitCode.USAGE, "already contains");
    }

    /// The record ends 2 s after the crash. The same command now runs for longer.
    @Test
    void aCommandWithACrashRecognizesItsShorterRecord() throws IOException, BrokenRecordException {
        StoredRecord stored = copy(Path.of("0.11.0/short-options/late-crash"));
        Shell shell = Shell.in(directory);

        shell.run("replay", "saved").assertSays(ExitCode.OK, "identical");
        shell.run("run", "gcd-birthday-election", "--crash", "student5@28s", "--out", "saved")
                .assertSays(ExitCode.DIVERGED, "corrected since", "stop.done-between");

        assertEquals(
                ExitCode.USAGE,
                shell.run("run", "gcd-birthday-election", "--crash", "student4@28s", "--out", "saved")
                        .exitCode());
        assertEquals(stored.text(), Files.readString(directory.resolve("saved/run.json")));
    }

    /// Two nodes lead at the end of this record of 0.16.0, which passed.
    @Test
    void aReplayNamesTheCorrectionOfAFinalWindow() throws IOException, BrokenRecordException {
        copy(Path.of("../corrected-records/early-end"));

        Shell.Said said = Shell.in(directory).run("replay", "saved", "--json");

        assertTrue(said.out().contains("revision 39"), said.out());
    }

    /// In this record of 0.16.0, the simulator has dropped the server's pieces of 1 MiB.
    @Test
    void aRecordWithDroppedPiecesNamesItsCorrection() throws IOException, BrokenRecordException {
        StoredRecord stored = copy(Path.of("../corrected-records/large-piece"));

        Shell.in(directory).run("replay", "saved", "--json").assertSays(ExitCode.DIVERGED, "revision 41");
        run(stored).assertSays(ExitCode.DIVERGED, "corrected since");
    }

    private static void assertExitCodeOrACorrection(int expected, Shell.Said said, StoredRecord stored) {
        if (said.exitCode() != expected) {
            said.assertSays(ExitCode.DIVERGED, stored.origin().build().release(), "corrected since");
        }
    }

    private Shell.Said run(StoredRecord stored, String... more) {
        List<String> words = new ArrayList<>(List.of("run", scenario(stored), "--out", "saved"));
        words.add("--seed=" + stored.fields().get("seedText"));
        stored.changes().orElseThrow().values().forEach((path, value) -> words.add(option(stored, path, value)));
        words.addAll(List.of(more));
        return Shell.in(directory).run(words.toArray(String[]::new));
    }

    /// The option that makes a change of the record. A record shows `--until` as a change of `stop.at`.
    private static String option(StoredRecord stored, String path, String value) {
        if (path.equals("stop.at") && stored.fields().get("untilNanos") instanceof Number) {
            return "--until=" + value;
        }
        return "--set=" + path + "=" + (value.equals(Changes.REMOVED) ? "" : value);
    }

    private String scenario(StoredRecord stored) {
        String name = String.valueOf(stored.fields().get("scenario"));
        return Stream.of(name + ".yaml", name + ".rec", name + ".java")
                .filter(file -> Files.exists(directory.resolve(file)))
                .findFirst()
                .orElse(name);
    }

    /// Copies a record into the folder "saved", and the inputs of its command beside that folder.
    private StoredRecord copy(Path record) throws IOException, BrokenRecordException {
        Files.copy(RELEASES.resolve("f74f4d45/files/three.yaml"), directory.resolve("three.yaml"));
        Files.copy(RELEASES.resolve("0.12.0/recordings/live-arbitrage-kraken.rec"), directory.resolve("arbitrage.rec"));
        try (DirectoryStream<Path> inputs =
                Files.newDirectoryStream(RELEASES.resolve(record).getParent(), "*.{yaml,py,java,csv,txt}")) {
            for (Path input : inputs) {
                Files.copy(input, directory.resolve(input.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        byte[] content = Files.readAllBytes(RELEASES.resolve(record).resolve("run.json"));
        Files.write(Files.createDirectory(directory.resolve("saved")).resolve("run.json"), content);
        StoredRecord stored = StoredRecord.parse(content);
        if (stored.origin().programs().isPresent()) {
            PythonLab.assumePython();
        }
        return stored;
    }

    /// This record of 0.17.0 ends while its client is still waiting.
    @Test
    void aCommandWithALongTimeoutRecognizesItsShorterRecord() throws IOException, BrokenRecordException {
        copy(Path.of("../corrected-records/waiting-client"));
        Shell shell = Shell.in(directory);

        shell.run("run", "gcd", "--answer-within", "10s", "--out", "saved")
                .assertSays(ExitCode.DIVERGED, "corrected since", "stop.at");
        shell.run("run", "gcd", "--answer-within", "11s", "--out", "saved").assertSays(ExitCode.USAGE);
    }
}
