package dsim.scenarios.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --debug}. The oracle is the run without it. */
@Tag("proof")
class DebuggerIT {

    /** It shows what a debugger could disturb: hashes, the clock, and when a socket is closed. */
    private static final String WORKERS = """
            class Thing:
                def __repr__(self):
                    rounds = 0
                    while rounds < 30000: rounds += 1
                    return "thing"
            def work(i):
                s = socket.socket(); s.bind(("", 7000))
                box = object()
                time.sleep(i)
                product = i * 2111
                breakpoint()
                print(time.time(), hash(box), hash(lambda: 1), id(Thing()))
            for i in (2, 3):
                t = threading.Thread(target=work, args=(i,)); t.start(); t.join()
            raise ValueError("the end")
            """;

    @TempDir
    private Path directory;

    private static String digest(String report) {
        Matcher digest = Pattern.compile("digest\\W+([0-9a-f]{32})").matcher(report);
        assertTrue(digest.find(), report);
        return digest.group(1);
    }

    private Shell.Said typing(String input, String... args) throws IOException, InterruptedException {
        Process process = Program.process(directory, args);
        try {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            }
            String out = new String(process.getInputStream().readAllBytes(), UTF_8);
            String err = new String(process.getErrorStream().readAllBytes(), UTF_8);
            return new Shell.Said(process.waitFor(), out, err);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void stopsPythonInAllThreadsAndKeepsTheDigest() throws IOException, InterruptedException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("p.py", WORKERS);
        lab.write("s.yaml", "stop: {at: 9s}\nnodes: {p: {python: p.py, switches: anywhere}}");
        Shell.Said plain = lab.dsim("run s.yaml --out record");
        plain.assertSays(1, "p.py:12: the breakpoint is skipped", "ValueError: the end", "run s.yaml --debug p");

        Shell.Said debugged = typing("""
                break 10
                continue
                p hash(box), Thing(), time.time(), i * 1001
                continue
                p product
                next
                continue
                continue
                p product
                """, "run", "s.yaml", "--debug", "p");
        Shell.Said replayed = typing("", "replay", "record", "--run-programs", "--debug", "p");

        debugged.assertSays(1, "2002)", "(Pdb) 4222", "(Pdb) 6333");
        assertEquals(digest(plain.out()), digest(debugged.out()));
        replayed.assertSays(0, "(Pdb)", "identical");
    }

    @Test
    void refusesWhatCannotBeDebugged() throws IOException {
        PythonLab lab = new PythonLab(directory);
        lab.write("p.py", "");
        lab.write("s.yaml", "stop: {at: 9s}\nnodes: {p: {python: p.py, count: 2}}");

        lab.dsim("run s.yaml --debug p").assertSays(2, "p1, p2");
        lab.dsim("run s.yaml --debug p1:5006").assertSays(2, "remove the port");
        lab.dsim("run s.yaml --debug p1:70000").assertSays(2, "p1:5006");
        lab.dsim("run bully-leader-crash --debug p1").assertSays(2, "runs no programs");
    }
}
