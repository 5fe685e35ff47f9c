package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.random.Seed;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A hunt ends even if split writes make a program retry without a pause.
@Tag("proof")
class BusyWritesIT {
    @ParameterizedTest
    @CsvSource({"recv(99), 1, 5", "makefile('rb').read(9), 0.04, 0"})
    void givesUpOnlyARunThatItsWritesKeepBusy(String read, String pause, int exitCode, @TempDir Path directory)
            throws IOException, BrokenRecordException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("a.py", """
                import socket, threading, time
                server = socket.create_server(("127.0.0.1", 6000))
                def serve() -> None:
                    while True:
                        with server.accept()[0] as c:
                            c.sendall(b"y" if c.%s == b"successor" else b"n")
                threading.Thread(target=serve).start()
                while True:
                    try:
                        with socket.create_connection(("127.0.0.1", 6000)) as c:
                            c.sendall(b"successor")
                            if c.recv(1) == b"y":
                                print("answer")
                                time.sleep(%s)
                    except OSError:
                        pass
                """.formatted(read, pause));
        lab.write(
                "s.yaml",
                "{stop: {at: 60s}, nodes: {p: {python: a.py, switches: at-waits}}, expect: [{finally: {prints: answer}}]}");
        long splitting = LongStream.iterate(1, seed -> seed + 1)
                .filter(seed -> ProgramSettings.Writes.RANDOM.in(Seed.of(seed)) == ProgramSettings.Writes.SPLIT)
                .findFirst()
                .orElseThrow();

        Shell.Said said = lab.dsim("hunt s.yaml --json --seeds " + splitting + ".." + splitting);

        said.assertSays(exitCode);
        assertEquals(
                exitCode != 0,
                String.valueOf(JsonReader.object(said.out()).get("next")).contains("nodes.p.writes=whole"));
    }
}
