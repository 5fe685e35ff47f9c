package dsim.scenarios.program.process;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A power loss takes unsynced data from unchanged programs, and never takes synced data.
class PowerLossIT {

    private final PythonLab lab;

    PowerLossIT(@TempDir Path directory) {
        lab = new PythonLab(directory);
    }

    @BeforeAll
    static void needsPython() {
        PythonLab.assumePython();
    }

    private static String losses(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> "{at: " + i + "s, for: 720ms, power-loss: n}")
                .collect(Collectors.joining(", ", "\nfaults: [", "]"));
    }

    @Test
    @Tag("proof")
    void everyWayOfSyncingInPythonIsSeen() throws IOException {
        lab.write("given", "from the user");
        lab.write("p.py", """
                import mmap, sqlite3
                def append(name, flags=0):
                    file = os.open(name, os.O_RDWR | os.O_CREAT | os.O_APPEND | flags)
                    os.write(file, b'x')
                    return file
                assert open('given').read().startswith('from the user')
                append('safe-all'); os.sync()
                append('given')
                for i, cut in enumerate((lambda f: f.truncate(0), lambda f: os.ftruncate(f.fileno(), 0),
                                         lambda f: os.truncate(f.name, 0))):
                    os.fsync(append(f'safe-cut{i}'))
                    cut(open(f'safe-cut{i}', 'a'))
                os.fsync(append('safe-fsync'))
                append('safe-flag', os.O_DSYNC)
                mmap.mmap(append('safe-map'), 0).flush()
                if os.fork() == 0:
                    os.fsync(append('safe-child')); os._exit(0)
                os.wait()
                with sqlite3.connect('safe-db') as db:
                    db.execute('create table if not exists t(a)')
                    db.execute('insert into t values(1)')
                time.sleep(99)
                """);

        Shell.Said said = lab.run("nodes: {n: {python: p.py}}" + losses(6));

        said.assertSays(0, "n loses power", "n loses 1 byte of given");
        assertThat(said.out()).doesNotContainPattern("n (loses|has) .*safe-");
        lab.dsim("run s.yaml --out record").assertSays(0);
        lab.dsim("replay record --run-programs").assertSays(0, "identical");
    }

    @Tag("proof")
    @Test
    void everyWayOfSyncingInJavaIsSeen() throws IOException {
        new JavaLab(lab.directory()).program("Main", """
                new FileOutputStream("careless", true).write(1);
                var cut = new RandomAccessFile("safe-length", "rw"); cut.write(1); cut.getFD().sync(); cut.setLength(0);
                cut = new RandomAccessFile("safe-cut", "rw") {
                    @Override public void setLength(long length) throws IOException { super.setLength(length); }
                };
                cut.setLength(1); cut.getFD().sync(); cut.getChannel().truncate(0);
                var referred = new FileOutputStream("safe-reference", true); referred.write(1);
                Closeable sync = referred.getFD()::sync; sync.close();
                var stream = new FileOutputStream("safe-sync", true); stream.write(1); stream.getFD().sync();
                stream = new FileOutputStream("safe-force", true); stream.write(1); stream.getChannel().force(false);
                var file = new RandomAccessFile("safe-rwd", "rwd"); file.seek(file.length()); file.write(1);
                Files.writeString(Path.of("safe-flag"), "x",
                        StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
                var map = new RandomAccessFile("safe-map", "rw").getChannel()
                        .map(java.nio.channels.FileChannel.MapMode.READ_WRITE, 0, 4);
                map.putInt(0, map.getInt(0) + 1); map.force();
                Thread.sleep(99_000);""");

        Shell.Said said = lab.run("nodes: {n: {java: Main.java}}" + losses(4));

        said.assertSays(0, "n loses 1 byte of careless");
        assertThat(said.out()).doesNotContainPattern("n (loses|has) .*safe-");
    }

    @Test
    void aRunNamesUnseenSyncsAndSaysThatNothingWasLost() throws IOException {
        lab.write("p.py", "import ctypes\nctypes.CDLL(None).fsync\nprint('up')\ntime.sleep(99)");

        lab.run("""
                nodes: {n: {python: p.py}}
                faults: [{at: 1s, power-loss: n}, {at: 2s, restart: last-crashed}]
                expect: [{eventually: {prints: up}, after: crash}]
                """).assertSays(0, "Nothing was lost", "p.py:3", "ctypes");
    }

    @EnabledOnOs(OS.LINUX)
    @Test
    void aWriteWithRwfSyncIsKeptWithAWarning() throws IOException {
        lab.write("p.py", """
                file = os.open('log', os.O_WRONLY | os.O_CREAT)
                os.pwritev(file, [b'x'], os.path.getsize('log'), os.RWF_SYNC)
                time.sleep(99)
                """);

        lab.run("nodes: {n: {python: p.py}}" + losses(4)).assertSays(0, "Nothing was lost", "RWF_SYNC");
    }

    @EnabledOnOs(OS.LINUX)
    @Test
    void aFileInMemoryCanBeResized() throws IOException {
        lab.write("p.py", """
                file = os.memfd_create('buffer')
                os.ftruncate(file, 5)
                assert os.read(file, 9) == bytes(5)
                time.sleep(99)
                """);

        lab.run("nodes: {n: {python: p.py}}" + losses(1)).assertSays(0, "Nothing was lost");
    }

    @Test
    void conditionsSharedDisksAndExplorationAreRefused() throws IOException {
        lab.write("p.py", "time.sleep(99)");

        lab.run("nodes: {n: {python: p.py}}\nfaults: [{when: {prints: x}, power-loss: n}]")
                .assertSays(2, "beforehand");
        lab.run("nodes: {n: {python: p.py, disk: shared}}" + losses(1)).assertSays(2, "cannot lose power");
        lab.run("nodes: {n: {run: raft, count: 3}}\nchaos: {kinds: [power-loss]}");
        lab.dsim("explore s.yaml").assertSays(2, "cannot place");
    }

    /// `DocsTest` hunts the unchanged example, and compares the failure with `power-loss.md`.
    @Tag("proof")
    @Test
    void theJournalPassesIfItSyncsBeforeItAnswers() throws IOException {
        lab.dsim("new python e --example journal").assertSays(0);

        Path store = lab.directory().resolve("e/store.py");
        Files.writeString(store, Files.readString(store).replaceFirst("(.*STORED.*\n)(.*fsync.*\n)", "$2$1"));

        lab.dsim("hunt e/chaos.yaml --seeds 1..15").assertSays(0);
    }
}
