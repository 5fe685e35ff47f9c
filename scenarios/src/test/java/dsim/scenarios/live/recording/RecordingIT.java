package dsim.scenarios.live.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.ChildJvm;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recording of a live run, and its replay. */
class RecordingIT {

    private static final String FEW = """
        stop: {at: 5min}
        nodes:
          p: {run: bully, count: 3, params: {answer-within: 5min, coordinator-within: 10min, transport: stream}}
        expect: [{eventually: leader-agreed}]
        """;

    @TempDir
    private static Path directory;

    private static String recorded = "";

    @BeforeAll
    static void record() throws IOException {
        Files.writeString(directory.resolve("few.yaml"), FEW);
        Shell.Said said =
                recordUntil("few", "p1.*receives Coordinator", "p2.*receives Coordinator", "\"connection\": 1,\"hex\"");
        assertEquals(ExitCode.OK, said.exitCode(), said.out() + said.err());
        assertTrue(said.out().contains("next      dsim replay few.rec\n"), said.out());
        recorded = Files.readString(directory.resolve("few.rec"));
    }

    private static Shell.Said recordUntil(String name, String... steps) {
        try (Running nodes =
                Shell.in(directory).start("live", "run", name + ".yaml", "--record", name + ".rec", "--seed", "7")) {
            return nodes.records(directory.resolve(name + ".rec"), steps).stop();
        }
    }

    private static Shell.Said replay(String text) throws IOException {
        Files.writeString(directory.resolve("changed.rec"), text);
        return Shell.in(directory).run("replay", "changed.rec");
    }

    @Test
    void isReplayedExactly() throws IOException {
        Shell.Said said = replay(recorded);

        assertEquals(ExitCode.OK, said.exitCode(), said.out() + said.err());
        assertTrue(said.out().startsWith("LIVE REPLAY few, seed 7: 3 nodes, "), said.out());
        assertTrue(said.out().contains("replay    identical: "), said.out());
        assertEquals("", said.err());
    }

    @Test
    void isReplayedUpToTheCrashOfTheProcess() throws IOException {
        int torn = recorded.lastIndexOf("\"input\"");

        Shell.Said said = replay(recorded.substring(0, torn));

        assertEquals(ExitCode.OK, said.exitCode(), said.out() + said.err());
        assertTrue(said.out().contains("note      the recording is truncated in line "), said.out());
        said.assertSays(ExitCode.OK, "only the recorded part", "The replay is identical");
    }

    @Test
    void differsAtAChangedInput() throws IOException {
        Files.writeString(
                directory.resolve("one.yaml"),
                "stop: {at: 5min}\nnodes: {p: {run: bully, params: {answer-within: 1ms}}}");
        String timer = "\"input\": \"timer\",\"number\": ";
        recordUntil("one", timer + "1,");

        Shell.Said said = replay(Files.readString(directory.resolve("one.rec")).replace(timer + "1,", timer + "99,"));

        assertEquals(ExitCode.DIVERGED, said.exitCode(), said.out() + said.err());
        assertTrue(said.out().startsWith("LIVE REPLAY one: the replay differs from the record\n"), said.out());
        assertTrue(said.out().contains("  > timer "), said.out());
        assertTrue(said.out().contains("  > no further effect\n"), said.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "recording": 3              | "recording": 4              | it was written by a later release
        "node": "p1"                | "node": "p9"                | impossible step: unknown node 'p9'
        "input": "bytes"            | "input": "beats"            | unknown input 'beats'
        "run: bully                 | "run: bulli                 | line
        "connection": 1,"hex"       | "connection": 77,"hex"      | its node has no connection 77
        "digest": "                 | "digest": "0                | the record was modified
        "dsim": "                   | "dsim": "0                  | the text of the record was modified
        """)
    void isRejectedIfInconsistent(String part, String other, String says) throws IOException {
        String changed = recorded.replace(part.replace("\"run", "run"), other.replace("\"run", "run"));

        Shell.Said said = replay(changed);

        assertEquals(ExitCode.USAGE, said.exitCode(), said.out() + said.err());
        assertTrue(said.complaints().contains(says), said.err());
        assertTrue(said.err().startsWith("dsim: 'changed.rec' cannot be replayed: "), said.err());
    }

    @Tag("proof")
    @Test
    void isReportedAsDamagedWithoutACrash() throws IOException {
        byte[] bytes = recorded.getBytes(StandardCharsets.UTF_8);
        Rng rng = new Rng(StreamKey.of(Seed.of(17), "damage"));
        Path file = directory.resolve("damaged.rec");
        for (int i = 0; i < 200; i++) {
            byte[] damaged = bytes.clone();
            for (int k = rng.below(4); k >= 0; k--) {
                damaged[16 + rng.below(damaged.length - 16)] = (byte) (rng.below(96) + 32);
            }
            Files.write(file, damaged);

            int exitCode = Shell.in(directory).run("replay", "damaged.rec").exitCode();

            assertTrue(List.of(ExitCode.OK, ExitCode.USAGE, ExitCode.DIVERGED).contains(exitCode), "damage " + i);
        }
    }

    @Test
    void stopsAtItsSizeLimitWithoutStoppingTheRun() throws IOException {
        String line = "live run few.yaml --record short.rec --record-limit 1536B --set expect=[]";

        Shell.Said said = Shell.in(directory)
                .start(line.split(" ", -1))
                .prints("recording has stopped", "p3 answers OK to p1")
                .stop();

        assertEquals(ExitCode.OK, said.exitCode(), said.out());
        assertTrue(said.out().contains("recording stopped: the file reached its limit of 1536 bytes"), said.out());
        assertTrue(Files.size(directory.resolve("short.rec")) <= 1536);
        assertEquals(ExitCode.OK, Shell.in(directory).run("replay", "short.rec").exitCode());
    }

    /** A limit on the size of files stands in for the full disk. */
    @Tag("proof")
    @Test
    void failsTheCommandIfTheDiskIsFull() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("sh", "-c", "ulimit -f 2; exec \"$@\" live run few.yaml --record cut.rec --for 1ms", "sh"));
        command.addAll(ChildJvm.command());
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(ExitCode.USAGE, process.waitFor(), said);
        assertTrue(said.contains("the recording is incomplete: cut.rec"), said);
    }

    @Test
    void overwritesNoFile() {
        Shell.Said said = Shell.in(directory).run("live", "run", "few.yaml", "--record", "few.yaml");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals("dsim: the file 'few.yaml' already exists: choose another name, or remove it\n", said.err());
    }

    @Test
    void isNotReplacedIfItHasData() throws IOException {
        Shell.in(directory)
                .run("live", "run", "few.yaml", "--record", "few.rec")
                .assertSays(ExitCode.USAGE);

        assertEquals(recorded, Files.readString(directory.resolve("few.rec")));
    }

    /** A single node receives nothing, but its run is complete. */
    @Test
    void isNotReplacedIfItsScenarioNeededNobody() throws IOException {
        Files.writeString(directory.resolve("alone.yaml"), "{stop: {at: 1ms}, nodes: {p: {run: bully, count: 1}}}");
        String[] command = {"live", "run", "alone.yaml", "--record", "alone.rec"};
        Shell.in(directory).run(command).assertSays(ExitCode.OK);
        String first = Files.readString(directory.resolve("alone.rec"));

        Shell.in(directory).run(command).assertSays(ExitCode.USAGE);

        assertEquals(first, Files.readString(directory.resolve("alone.rec")));
    }
}
