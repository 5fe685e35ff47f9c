package dsim.scenarios.program;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Deadlocks and starved pools. Each case is a node of one run, named by its case.
@Tag("proof")
class StuckThreadsIT {

    private static final String JAVA = """
            import java.rmi.*; import java.rmi.server.*; import java.util.concurrent.*; import java.util.concurrent.locks.*;
            public class Main {
                interface Job { void run() throws Exception; }
                public interface Service extends Remote { void call() throws RemoteException; }
                static final Object M = new Object(), N = new Object();
                static final ReentrantLock A = new ReentrantLock(), B = new ReentrantLock();
                static final ReadWriteLock RW = new ReentrantReadWriteLock();
                static Thread go(String name, Job job) {
                    Thread thread = new Thread(() -> { try { job.run(); } catch (Exception e) { A.unlock(); } }, name);
                    thread.start();
                    return thread;
                }
                static void nap() throws Exception { Thread.sleep(100); }
                static Service export() throws Exception {
                    return (Service) UnicastRemoteObject.exportObject((Service) () -> { synchronized (M) {} }, 0);
                }
                public static void main(String[] args) throws Exception {
                    switch (args[0]) {
                        case "mixed" -> {
                            go("x", () -> { synchronized (M) { nap(); A.lock(); } });
                            A.lock(); nap(); synchronized (M) {}
                        }
                        case "readers" -> {
                            go("first", () -> { RW.readLock().lock(); Thread.sleep(99_000); });
                            nap(); RW.readLock().lock(); go("w", () -> RW.writeLock().lock()); nap(); RW.readLock().lock();
                            go("x", () -> { synchronized (M) { RW.readLock().lock(); } }); nap(); synchronized (M) {}
                        }
                        case "nested" -> {
                            go("x", () -> { synchronized (M) { synchronized (N) { N.wait(1000); } } });
                            nap(); synchronized (N) { synchronized (M) {} }
                        }
                        case "rmi" -> { Service stub = export(); synchronized (M) { stub.call(); } }
                        case "joined" -> { A.lock(); go("x", A::lock).join(); }
                        case "recovers" -> {
                            Thread victim = go("x", () -> { A.lock(); nap(); B.lockInterruptibly(); });
                            go("y", () -> { B.lock(); nap(); A.lock(); });
                            Thread.sleep(3000); victim.interrupt();
                        }
                        case "timed" -> {
                            go("x", () -> { A.lock(); nap(); B.tryLock(1, TimeUnit.HOURS); });
                            B.lock(); nap(); A.lock();
                        }
                        case "idle" -> {
                            Service stub = export();
                            go("x", stub::call);
                            synchronized (M) { Thread.sleep(2000); }
                            Executors.newFixedThreadPool(2).submit(() -> {});
                            Executors.newScheduledThreadPool(1).schedule(() -> {}, 1, TimeUnit.HOURS);
                            ExecutorService busy = Executors.newSingleThreadExecutor();
                            for (int i = 0; i < 1000; i++) busy.submit(() -> { nap(); return 0; }); Thread.currentThread().join();
                        }
                        case "exits" -> { ExecutorService pool = Executors.newFixedThreadPool(1); pool.submit(() -> {}); Thread.sleep(3000); pool.submit(() -> {}); System.exit(0); }
                        default -> {
                            ExecutorService pool = Executors.newSingleThreadExecutor();
                            pool.submit(() -> pool.submit(() -> {}).get());
                            for (int i = 0; i < 5; i++) CompletableFuture.runAsync(LockSupport::park);
                        }
                    }
                }
            }
            """;

    private static final String PYTHON = """
            import concurrent.futures, queue, signal
            a, b, r = threading.Lock(), threading.Lock(), threading.RLock()
            def go(name, job): thread = threading.Thread(target=job, name=name); thread.start(); return thread
            def scoped(first, second):
                with first:
                    time.sleep(.1)
                    with second: pass
            def plain(first, second, timeout=-1): first.acquire(); time.sleep(.1); second.acquire(timeout=timeout)
            def mixed(): go('x', lambda: scoped(a, r)); plain(r, a)
            def acquired(): go('x', lambda: plain(a, b)); go('y', lambda: plain(b, a)); time.sleep(99)
            def twice(): plain(a, a)
            def joined(): a.acquire(); go('x', a.acquire).join()
            def released(): go('x', lambda: plain(a, b)); go('y', lambda: plain(b, a)); time.sleep(3); a.release()
            def timed(): go('x', lambda: plain(a, b, 3600)); plain(b, a)
            def signalled(): go('x', lambda: plain(a, a)); time.sleep(99); a.release()
            def alarmed(): signal.signal(signal.SIGALRM, lambda *_: sys.exit()); signal.alarm(2); scoped(a, a)
            def idle():
                go('x', queue.Queue().get); go('y', threading.Event().wait)
                pool = concurrent.futures.ThreadPoolExecutor(1)
                for _ in range(1000): pool.submit(time.sleep, .1)
            def pools():
                pool = concurrent.futures.ThreadPoolExecutor(1)
                pool.submit(lambda: pool.submit(print).result()).result()
            def reentrant(): s = threading.RLock(); go('x', lambda: scoped(s, r)); scoped(r, s)
            def answered():
                with a: threading.Timer(.2, a.release).start(); a.acquire()
            def daemon(): threading.Thread(target=plain, args=(a, a), daemon=True).start(); time.sleep(1)
            def relapse(): answered(); acquired()
            globals()[sys.argv[1]]()
            """;

    @TempDir
    Path directory;

    private Shell.Said run(String command, String rest, String... cases) throws IOException {
        StringBuilder scenario = new StringBuilder("nodes:\n");
        for (String each : cases) {
            scenario.append("  " + each + ": {" + command + " " + each + "}\n");
        }
        new JavaLab(directory).write("Main.java", JAVA);
        new PythonLab(directory).write("p.py", PYTHON);
        return new PythonLab(directory).run(scenario + rest);
    }

    @Test
    void failsAtCyclesOfJavaThreads() throws IOException {
        run("java: Main.java", "", "mixed", "readers", "nested", "rmi", "joined")
                .assertSays(
                        1,
                        "0.100 s mixed raised a deadlock: 'main' waits for 'x' at Main.java:21, 'x' waits for 'main' at Main.java:20",
                        "readers raised a deadlock: 'main' waits for 'x' at Main.java:26, 'x' waits for 'w' at Main.java:26,"
                                + " 'w' waits for 'main' at Main.java:25",
                        "nested raised a deadlock: 'main' waits for 'x' at Main.java:30, 'x' waits for 'main' at Main.java:29",
                        "rmi raised a deadlock: 'main' waits for 'RMI TCP Connection",
                        "20.000 s joined raised a deadlock: 'main' waits for 'x' at Main.java:33");
    }

    @Test
    void namesVirtualThreadsByTheirIds() throws IOException {
        JavaLab lab = new JavaLab(directory);
        lab.write("Main.java", """
                Thread lock(Object first, Object second) {
                    return Thread.startVirtualThread(() -> {
                        synchronized (first) { LockSupport.parkNanos(1_000_000); synchronized (second) {} }
                    });
                }
                void main() throws Exception {
                    Thread one = lock("a", "b"), other = lock("b", "a");
                    IO.println("ids " + one.threadId() + " " + other.threadId());
                    one.join();
                }""");

        Shell.Said said = lab.run("nodes: {a: {java: Main.java}}");

        MatchResult ids = Pattern.compile("ids (\\d+) (\\d+)")
                .matcher(said.out())
                .results()
                .findFirst()
                .orElseThrow();
        said.assertSays(1, "virtual thread #" + ids.group(1) + " waits for virtual thread #" + ids.group(2));
        lab.run("nodes: {a: {java: Main.java, edition: 8}}").assertSays(1, "'' waits for ''");
    }

    @Test
    void failsAtCyclesOfPythonThreads() throws IOException {
        PythonLab.assumePython();

        run("python: p.py", "", "mixed", "acquired", "twice", "joined")
                .assertSays(
                        1,
                        "20.000 s mixed raised a deadlock: 'MainThread' waits for 'x' at p.py:9, 'x' waits for 'MainThread' at p.py:8",
                        "20.000 s acquired raised a deadlock: 'x' waits for 'y' at p.py:9, 'y' waits for 'x' at p.py:9",
                        "twice raised a deadlock: 'MainThread' waits for itself at p.py:9",
                        "joined raised a deadlock: 'MainThread' waits for 'x' at p.py:13");
    }

    @Test
    void passesJavaThreadsThatCanGoOnAndWarnsOfStarvedPoolsOnly() throws IOException {
        Shell.Said said = run("java: Main.java", "", "recovers", "timed", "idle", "exits", "pools");

        said.assertSays(
                0,
                "pools: 1 task never got a worker of a pool: its only worker is still at Main.java:55",
                "pools: 2 tasks never got a worker of the common pool");
        assertThat(said.out()).doesNotContain("idle:", "exits:", "waits for a lock");
    }

    @Test
    void passesPythonThreadsThatCanGoOnAndWarnsOfStarvedPoolsOnly() throws IOException {
        PythonLab.assumePython();

        Shell.Said said = run("python: p.py", "", "released", "timed", "signalled", "alarmed", "idle", "pools");

        said.assertSays(0, "pools: 1 task never got a worker of a pool: its only worker is still at p.py:24");
        assertThat(said.out()).doesNotContain("idle:", "waits for a lock");
    }

    @Test
    void saysWhereThreadsWaitForLocksIfACheckFails() throws IOException {
        PythonLab.assumePython();

        run("python: p.py", "  j: {java: Main.java timed}\nexpect: [{finally: {prints: done}}]", "timed", "idle")
                .assertSays(
                        1,
                        "At the end, 'MainThread' of timed waits for a lock at p.py:9; 'main' of j waits for a lock at Main.java:41.");
    }

    @Test
    void tellsPythonLocksThatAreSignalsFromDeadlocks() throws IOException {
        PythonLab.assumePython();
        run("python: p.py", "", "answered", "daemon").assertSays(0);
        run("python: p.py", "  old: {edition: 4, python: p.py mixed}", "relapse", "reentrant")
                .assertSays(1, "20.000 s relapse raised a deadlock", "0.100 s reentrant raised", "0.100 s old raised");
    }

    /// The program breaks a cycle every 3 s, so the run ends inside one.
    @ParameterizedTest
    @CsvSource({"99, 0", "1, 1"})
    void excusesAJavaCycleOnlyWhileTheProgramKeepsRecovering(int recoveries, int exitCode) throws IOException {
        new JavaLab(directory).write("Again.java", """
                public class Again {
                    public static void main(String[] args) throws Exception {
                        Thread main = Thread.currentThread();
                        for (int round = 0; ; round++) {
                            if (round < Integer.parseInt(args[0])) new java.util.Timer().schedule(
                                new java.util.TimerTask() { public void run() { main.interrupt(); } }, 3000);
                            Thread worker = new Thread(() -> { synchronized (args) {} });
                            synchronized (args) { worker.start(); try { worker.join(); } catch (InterruptedException e) {} }
                            Thread.sleep(10);
                        }
                    }
                }
                """);

        new PythonLab(directory)
                .run("nodes: {a: {java: Again.java " + recoveries + "}}")
                .assertSays(exitCode);
    }

    @Test
    void leavesTheRecordsOfEarlierReleasesAlone() throws IOException {
        run("edition: 3, java: Main.java", "  p: {edition: 3, python: p.py mixed}", "mixed")
                .assertSays(0);
    }
}
