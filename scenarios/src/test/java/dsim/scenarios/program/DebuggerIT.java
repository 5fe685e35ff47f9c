package dsim.scenarios.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.ClassPrepareRequest;
import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `--debug`. The oracle is the run without it.
@Tag("proof")
class DebuggerIT {

    /// It shows what a debugger could disturb: hashes, the clock, and when a socket is closed.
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

    /// Attaches to the next start of the node, and returns a local variable at a breakpoint. Then it leaves the run to
    /// itself.
    private static String roundAtBreakpoint(BufferedReader err) throws Exception {
        String line = err.readLine();
        while (!line.contains("127.0.0.1:")) {
            line = err.readLine();
        }
        AttachingConnector socket = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().endsWith("SocketAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = socket.defaultArguments();
        requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        requireNonNull(arguments.get("port")).setValue(line.substring(line.lastIndexOf(':') + 1));
        VirtualMachine jvm = socket.attach(arguments);
        ClassPrepareRequest loading = jvm.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter("Main");
        loading.enable();
        while (true) {
            EventSet events = jvm.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof ClassPrepareEvent loaded) {
                    jvm.eventRequestManager()
                            .createBreakpointRequest(
                                    loaded.referenceType().locationsOfLine(3).getFirst())
                            .enable();
                } else if (event instanceof BreakpointEvent hit) {
                    StackFrame frame = hit.thread().frame(0);
                    String values = frame.getValue(frame.visibleVariableByName("round")) + " of "
                            + frame.getValue(frame.visibleVariableByName("box"))
                                    .type()
                                    .name();
                    jvm.dispose();
                    return values;
                }
            }
            events.resume();
        }
    }

    @Test
    void stopsJavaAtEachStartAndKeepsTheDigest() throws Exception {
        JavaLab lab = new JavaLab(directory);
        lab.program("Main", """
                for (int round = 41; round < 400; round++) {
                    Object box = new Object();
                    Thread.sleep(10);
                    Thread other = new Thread(() -> System.out.println(box + " " + Thread.currentThread().getId()
                            + " " + Thread.currentThread().hashCode() + " " + Thread.getAllStackTraces().size()));
                    other.start();
                    other.join();
                }""");
        lab.write("s.yaml", "stop: {at: 5s}\nnodes: {p: {java: Main.java}}\nfaults: [{at: 2s, for: 1s, crash: p}]");
        String plain = lab.dsim("run s.yaml").out();

        Process debugged = Program.process(directory, "run", "s.yaml", "--debug", "p:0");
        try (BufferedReader err = debugged.errorReader(UTF_8)) {
            assertEquals("41 of java.lang.Object", roundAtBreakpoint(err));
            assertEquals("41 of java.lang.Object", roundAtBreakpoint(err));

            assertEquals(
                    digest(plain), digest(new String(debugged.getInputStream().readAllBytes(), UTF_8)));
        } finally {
            debugged.destroy();
        }
    }

    @Test
    void isSuggestedForAWatchedNodeIfTheCheckNamesNone() throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("p.py", "time.sleep(10)");
        lab.write("s.yaml", """
                stop: {at: 9s}
                nodes: {server: {python: p.py}, p: {python: p.py, count: 2, watch: [{line: won, leader: self}]}}
                expect: [{finally: leader-agreed}]
                """);

        lab.dsim("run s.yaml").assertSays(1, "--debug p1");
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
