package dsim.scenarios.nodefile;

import static dsim.scenarios.nodefile.Folder.MISCOUNTING_TOKEN;
import static dsim.scenarios.nodefile.Folder.TOKEN;
import static dsim.scenarios.nodefile.Folder.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What needs a process of its own, or sockets.
class NodeFileIT {

    private Folder folder;

    @BeforeEach
    void createFolder(@TempDir Path path) throws IOException {
        folder = new Folder(path).below("my work");
        folder.write("Token.java", TOKEN);
    }

    /// Runs the file with a cache, and returns whether the JVM has loaded the compiler.
    private boolean compiles(Path cache) throws IOException, InterruptedException {
        Map<String, String> environment = Map.of(
                "XDG_CACHE_HOME", cache.toString(), "_JAVA_OPTIONS", "-Xlog:class+load:file=classes.log::filecount=0");
        try (Program dsim = Program.withEnvironment(folder.path(), environment, "run", "Token.java", "--brief")) {
            assertEquals(0, dsim.exitCode());
        }
        return folder.read("classes.log").contains("com.sun.tools.javac.");
    }

    @Test
    @Tag("proof")
    void compilesAFileOnceForEachEdit() throws IOException, InterruptedException {
        Path cache = folder.path().resolve("cache");

        assertTrue(compiles(cache));
        assertFalse(compiles(cache));
        folder.write("Token.java", TOKEN + "// edited\n");
        assertTrue(compiles(cache));
    }

    @Test
    @Tag("proof")
    void runsAFileAlthoughTheCacheCannotBeWritten() throws IOException, InterruptedException {
        assertTrue(compiles(folder.write("no folder", "")));
    }

    /// The simulated failure comes so late that its trail needs a second pass. A live run is rehearsed.
    @ParameterizedTest
    @ValueSource(strings = {"run Talker.java --nodes 1 --latency 1ms", "live run Talker.java --nodes 1"})
    @Tag("proof")
    void printsOnceInARunThatIsRepeated(String command) throws IOException, InterruptedException {
        folder.write("Talker.java", Folder.IMPORTS + """
                record Message() {}
                class Talker extends Node<Message> {
                    static final java.io.PrintStream OUT = System.out;
                    int seen;
                    public void onStart() {
                        System.out.println("said a");
                        IO.println("said b");
                        java.util.List.of("said c").forEach(IO::println);
                        OUT.println("said d");
                        send(self(), new Message());
                    }
                    public void onMessage(Address from, Message message) { if (++seen < 30_000) send(self(), message); }
                    @Finally boolean isSmall() { return seen < 30_000; }
                }""");

        Process dsim = Program.process(folder.path(), command.split(" ", -1));
        try (BufferedReader out = dsim.inputReader(StandardCharsets.UTF_8)) {
            assertEquals(
                    List.of("said a", "said b", "said c", "said d"),
                    out.lines().filter(line -> line.startsWith("said")).toList());
            assertEquals(1, dsim.waitFor());
        } finally {
            dsim.destroyForcibly();
        }
    }

    @Test
    void aRecordingNeedsConsentAndTheSameFile() throws IOException {
        folder.run("live", "run", "Token.java", "--nodes", "3", "--record", "live.jsonl")
                .assertSays(0, "replay live.jsonl --run-programs");

        assertFalse(folder.read("live.jsonl").contains("a secret of the solution"));
        for (String command : List.of("replay", "run", "check", "explain")) {
            assertTrue(folder.expect(2, command, "live.jsonl").complaints().contains("--run-programs"), command);
        }
        folder.expect(2, "export", "live.jsonl", "--format", "scenario");
        folder.expect(0, "replay", "live.jsonl", "--run-programs");
        folder.expect(0, "export", "live.jsonl", "--format", "scenario", "--run-programs", "--out", "model.yaml");
        assertEquals(3, metric(folder.json(0, "run", "model.yaml"), "messages.sent"));

        folder.write("Token.java", MISCOUNTING_TOKEN);

        folder.expect(2, "replay", "live.jsonl", "--run-programs");
    }
}
