package dsim.scenarios.program.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What Java programs see of the simulator, beyond what a real JVM can confirm.
@Tag("proof")
class JavaProgramsIT {

    private JavaLab lab;

    @BeforeEach
    void create(@TempDir Path directory) {
        lab = new JavaLab(directory);
    }

    private static List<String> printed(Shell.Said said, String node) {
        return Pattern.compile(" s  " + node + ": (.*)")
                .matcher(said.out())
                .results()
                .map(line -> line.group(1))
                .toList();
    }

    @Test
    void drawsAllChanceFromTheSeed() throws IOException {
        lab.program("Main", """
                Runnable lambda = () -> {};
                List.of(new Random().nextLong(), Math.random(), java.util.concurrent.ThreadLocalRandom.current().nextLong(),
                        new SplittableRandom().nextLong(), UUID.randomUUID(), new Object(), lambda, System.nanoTime(),
                        java.security.SecureRandom.getInstance("DRBG").nextLong(), ProcessHandle.current().pid())
                    .forEach(System.out::println);""");

        Shell.Said first = lab.run("nodes: {p: {java: Main.java, count: 2}}");

        assertEquals(10, printed(first, "p1").size(), first.out() + first.err());
        assertTrue(Collections.disjoint(printed(first, "p1"), printed(first, "p2")), first.out());
        assertEquals(printed(first, "p."), printed(lab.dsim("run s.yaml --narrate"), "p."));
    }

    @Test
    void followsTheClockOfTheNode() throws IOException {
        lab.program("Main", """
                long began = System.nanoTime();
                Thread.sleep(3000);
                Files.writeString(Path.of("new"), "");
                while (System.nanoTime() - began < 3_100_000_000L) {}
                System.out.println(new Date() + " " + java.time.Instant.now().getEpochSecond() + " "
                        + new File("new").lastModified() / 1000 + " " + Files.getLastModifiedTime(Path.of("Main.java")));""");

        lab.run("nodes: {a: {java: Main.java, clock: {offset: 1h}}}")
                .assertSays(0, "Sat Jan 01 01:00:03 UTC 2000 946688403 946688403 2000-01-01T00:00:00Z");
    }

    @Test
    void keepsFilesThroughACrashAndShowsThemToChecks() throws IOException {
        PythonLab.assumePython();
        lab.write("log.txt", "first\n");
        lab.write(
                "check.py",
                "def check(run):\n    assert run.files('a') == {'log.txt': 'first\\nafter 1\\nafter 2\\n'}, run.files('a')");
        lab.program("Main", """
                int count = Files.readAllLines(Path.of("log.txt")).size();
                Writer log = new FileWriter(new File("log.txt").getAbsolutePath(), true);
                log.append("after " + count + "\\n").flush();
                log.write("lost in the buffer\\n");
                Thread.sleep(60_000);""");

        Shell.Said said = lab.run("""
                nodes: {a: {java: Main.java}}
                faults: [{at: 2s, for: 1s, crash: a}]
                expect: [{finally: {prints: after 2}}, {finally: {checker: check.py}}]""");

        said.assertSays(0, "a > log.txt: after 1");
        assertEquals("first\n", Files.readString(lab.directory().resolve("log.txt")));
    }

    @Test
    void talksToPythonByMulticastAndByName() throws IOException {
        PythonLab.assumePython();
        lab.write("ask.py", """
                import socket
                s = socket.socket(type=socket.SOCK_DGRAM)
                s.sendto(b"WHO", ("230.0.0.1", 4446))
                print(s.recv(99).decode())""");
        lab.program("Main", """
                MulticastSocket socket = new MulticastSocket(4446);
                socket.joinGroup(new InetSocketAddress("230.0.0.1", 0), NetworkInterface.getByName("eth0"));
                DatagramPacket packet = new DatagramPacket(new byte[9], 9);
                socket.receive(packet);
                packet.setData((new Scanner(System.in).nextLine() + " " + InetAddress.getLocalHost()).getBytes());
                socket.send(packet);""");

        lab.run(
                        "nodes: {a: {java: Main.java, host: [db, 10.9.8.7], input: [typed]}, b: {python: ask.py, start: {at: 1s}}}")
                .assertSays(0, "b: typed db/10.9.8.7");
    }

    @Test
    void namesSerializedObjectsAndRemoteMethods() throws IOException {
        lab.write(
                "Clerk.java",
                "public interface Clerk extends java.rmi.Remote { int deposit(int sum) throws java.rmi.RemoteException; }");
        lab.write("Vote.java", "record Vote(int term) implements java.io.Serializable {}");
        lab.program("Server", """
                Clerk clerk = sum -> sum;
                java.rmi.Naming.bind("clerk", java.rmi.server.UnicastRemoteObject.exportObject(clerk, 0));
                new ServerSocket(7000).accept().getInputStream().readAllBytes();""");
        lab.program("Client", """
                ((Clerk) java.rmi.Naming.lookup("clerk")).deposit(5);
                ObjectOutputStream out = new ObjectOutputStream(new Socket("localhost", 7000).getOutputStream());
                for (Object each : List.of(new Vote(1), new Vote(2), "BYE now")) out.writeObject(each);
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                new ObjectOutputStream(bytes).writeObject(new Vote(3));
                new DatagramSocket().send(new DatagramPacket(bytes.toByteArray(), bytes.size(), InetAddress.getByName("s"), 9));
                Thread.sleep(60_000);""");

        lab.run(
                        "nodes: {r: {java: rmiregistry}, s: {java: Server.java, start: {at: 1s}}, c: {java: Client.java, start: {at: 2s}}}")
                .assertSays(0, "BYE 1", "Vote 3", "bind 1", "deposit 1", "lookup 1");
    }

    @Test
    void rulesReadLongObjectsAndLinesOfALogger() throws IOException {
        lab.program(
                "Main",
                "record Vote(String reason, int slot) implements Serializable {}"
                        + " var log = java.util.logging.Logger.getGlobal(); log.addHandler(new java.util.logging.FileHandler(\"log\"));"
                        + " if (args[0].equals(\"1\")) { new ServerSocket(7000).accept(); log.info(\"slot 7\"); Thread.sleep(9000); return; }"
                        + " new ObjectOutputStream(new Socket(\"localhost\", 7000).getOutputStream()).writeObject(new Vote(\"x\".repeat(500), 7));");

        lab.run("""
            nodes:
              p:
                java: Main.java {n}
                count: 2
                writes: split
                watch: [{sends: Vote, content: 'slot=(.)', deliver: $1}, {line: 'slot (.)', deliver: $1}]
            expect: [{finally: exactly-once}]
            """).assertSays(0, "2 nodes stayed up and delivered 1 message once");
    }

    @Test
    void findsALostUpdateByHunting() throws IOException {
        String body = """
                int[] count = {0};
                Runnable work = () -> { for (int i = 0; i < 20; i++) %s { count[0]++; count[0]++; count[0]++; count[0]++; } };
                Thread other = new Thread(work);
                other.start();
                work.run();
                other.join();
                System.out.println("counted " + count[0]);""";
        lab.program("Main", body.formatted(""));
        lab.run("nodes: {a: {java: Main.java}}\nexpect: [{finally: {prints: counted 160}}]")
                .assertSays(0);

        lab.dsim("hunt s.yaml --no-shrink").assertSays(1, "counted");
        lab.program("Main", body.formatted("synchronized (count)"));
        lab.dsim("hunt s.yaml --seeds 1..6").assertSays(0);
    }

    @Test
    void interruptsASingleThreadOnlyIfItSelects() throws IOException {
        lab.program("Main", """
                java.nio.channels.Selector selector = java.nio.channels.Selector.open();
                for (int i = 0; i < 20; i++) {
                    if (args.length > 0) selector.select(100); else Thread.sleep(100);
                    %s
                }""".formatted("selector.isOpen();".repeat(300)));
        String group = "{java: Main.java %s, switches: anywhere}";

        Shell.Said said = lab.run("nodes: {a: " + group.formatted("select") + ", b: " + group.formatted("") + "}");

        said.assertSays(0, "a is interrupted at Main.java:");
        assertFalse(said.out().contains("b is interrupted"), said.out());
    }

    @Test
    void reportsExceptionsAndBusyLoopsWithTheirLines() throws IOException {
        Shell.Said said = lab.runMain("""
                new Thread(() -> Integer.parseInt("x")).start();
                while (args.length == 0) {}""");

        said.assertSays(
                1, "java.lang.NumberFormatException: For input string: \"x\" at Main.java:1", "Main.java:2: busy loop");
    }

    /// The message is that of a JVM with `ulimit -n 4096`.
    @Test
    void hasALimitOfDescriptors() throws IOException {
        lab.runMain("for (int i = 0; i < 5000; i++) new ServerSocket(0).close(); System.out.println(\"closed\");"
                        + " while (true) new DatagramSocket();")
                .assertSays(1, "closed", "SocketException: Too many open files");
    }

    @Test
    @Tag("release")
    void reportsAHangWithItsLine() throws IOException {
        Shell.Said said = lab.runMain("""
                class Tree { long size(int depth) {
                    return depth == 0 ? 1 : size(depth - 1) + size(depth - 1); } }
                new Tree().size(99);""");

        said.assertSays(1, "of processor time without waiting, at Main.java:2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new javax.swing.JFrame();                                            | a graphical user interface
            javax.net.ssl.SSLServerSocketFactory.getDefault().createServerSocket(0); | TLS
            java.nio.channels.SocketChannel.open(StandardProtocolFamily.UNIX);   | a Unix socket
            ProcessHandle.current().parent();                                    | the system call behind java.lang.ProcessHandleImpl.parent
            """)
    void refusesWhatWouldReachTheMachine(String statement, String what) throws IOException {
        lab.runMain("\ntry { " + statement + " } catch (Throwable e) {}")
                .assertSays(2, "a: Main.java:2: " + what + " is not supported");
    }

    @Test
    void runsPackagesJarsAndResources() throws IOException {
        lab.write(
                "lib/Greeter.java",
                "package lib; public class Greeter { public static void main(String[] args) throws Exception { Thread.sleep(5000); System.out.println(\"hello \" + args[0]); } }");
        Path classes = lab.directory().resolve("classes");
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-d",
                                classes.toString(),
                                lab.directory().resolve("lib/Greeter.java").toString()));
        Files.delete(lab.directory().resolve("lib/Greeter.java"));
        assertEquals(
                0,
                java.util.spi.ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "cfe",
                                lab.directory().resolve("lib/greeter.jar").toString(),
                                "lib.Greeter",
                                "-C",
                                classes.toString(),
                                "."));
        lab.write("src/app/name.txt", "resource");
        lab.write("src/app/BrokenTest.java", "package app; class BrokenTest { org.junit.Test test; }");
        lab.write("src/app/Main.java", """
                package app;
                public class Main {
                    public static void main(String[] args) throws Exception {
                        String name = new String(Main.class.getResourceAsStream("name.txt").readAllBytes());
                        lib.Greeter.main(new String[] {name + System.getProperty("n") + System.getenv("V")});
                    }
                }""");

        Shell.Said said = lab.run("""
                nodes:
                  a: {java: V=x -Dn=1 -cp lib/* src/app/Main.java}
                  b: {java: "V=y -Dn=2 -cp src:classes app.Main"}
                  c: {java: -jar lib/greeter.jar jar}""");

        said.assertSays(0, "5.000 s a: hello resource1x", "5.000 s b: hello resource2y", "5.000 s c: hello jar");
        assertFalse(said.out().contains("unhashed"), said.out());
        lab.run("nodes: {a: {java: src/app/Main.java}}")
                .assertSays(2, "src/app/Main.java:5: package lib does not exist", "-cp");
        lab.run("nodes: {a: {java: Main}}").assertSays(2, "the class path has no class Main");
    }
}
