package dsim.scenarios.program.process;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.document.Status;
import dsim.scenarios.program.ProgramLab;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A warning names the programs that wait for a typed line at the end, and have sent nothing. The run still passes.
class KeyboardWaitersIT {

    @TempDir
    private Path directory;

    private static void assertWarnsOf(String nodes, RunResult result) {
        assertThat(result.outcome()).isEqualTo(Status.PASS);
        assertThat(result.warnings())
                .filteredOn(warning -> warning.contains("'input'"))
                .singleElement()
                .asString()
                .startsWith(nodes + ": ");
    }

    @Test
    void namesPythonPrograms() throws IOException {
        ProgramLab lab = new ProgramLab(directory).with("main.py", """
                import select, selectors, signal, socket, sys, time
                own = socket.socket(type=socket.SOCK_DGRAM)
                if sys.argv[1] == "select":
                    select.select([sys.stdin, own], [], [])
                elif sys.argv[1] == "selector":
                    selector = selectors.DefaultSelector()
                    selector.register(sys.stdin, selectors.EVENT_READ)
                    selector.select()
                elif sys.argv[1] == "listen":
                    select.select([own], [], [])
                elif sys.argv[1] == "alarm":
                    signal.signal(signal.SIGALRM, lambda *_: 1 / 0)
                    signal.alarm(1)
                    try: input()
                    except ZeroDivisionError: time.sleep(99)
                while (line := input()) != "sleep":
                    if line: own.sendto(line.encode(), ("localhost", 9))
                time.sleep(99)
                """);

        RunResult result = lab.run("""
                nodes:
                  untyped: {python: main.py read}
                  short: {python: main.py read, input: [""]}
                  select: {python: main.py select}
                  selector: {python: main.py selector}
                  listener: {python: main.py listen}
                  impatient: {python: main.py alarm}
                  sender: {python: main.py read, input: [hello]}
                  sleeper: {python: main.py read}
                workload: [{at: 1s, do: type, node: sleeper, line: sleep}]
                """).result();

        assertWarnsOf("untyped, short, select, selector", result);
    }

    @Test
    @Tag("proof")
    void namesJavaPrograms() throws IOException {
        ProgramLab lab = new ProgramLab(directory).with("Main.java", """
                import java.net.*;
                public class Main {
                    public static void main(String[] args) throws Exception {
                        var in = new java.util.Scanner(System.in);
                        while (!in.nextLine().equals("sleep")) {
                            new DatagramSocket().send(new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), 9));
                        }
                        Thread.sleep(99_000);
                    }
                }
                """);

        RunResult result = lab.run("""
                nodes:
                  untyped: {java: Main.java}
                  sender: {java: Main.java, input: [hello]}
                  sleeper: {java: Main.java}
                workload: [{at: 1s, do: type, node: sleeper, line: sleep}]
                """).result();

        assertWarnsOf("untyped", result);
    }
}
