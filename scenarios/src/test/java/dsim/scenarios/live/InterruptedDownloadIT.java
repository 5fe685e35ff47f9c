package dsim.scenarios.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
class InterruptedDownloadIT {

    /// The user's file is the torrent's file with a further line, so the download replaces it without the help of a
    /// peer.
    @Test
    void namesItsCopyBeforeTheProcessEnds(@TempDir Path directory) throws IOException, InterruptedException {
        Shell shell = Shell.in(directory);
        Path notes = Files.writeString(directory.resolve("notes.txt"), "theirs\n");
        try (Running tracker = shell.start("serve", "tracker", "--port", "0")) {
            shell.run(
                            "torrent-make",
                            "notes.txt",
                            "--tracker",
                            "http://127.0.0.1:" + tracker.port() + "/announce",
                            "--out",
                            "x.torrent")
                    .assertSays(0);
            Files.writeString(notes, "theirs\nmine\n");
            Process fetch =
                    Program.process(directory, "live", "torrent-fetch", "x.torrent", "--out", ".", "--stay", "1min");
            try {
                assertTrue(fetch.inputReader(UTF_8).lines().anyMatch(line -> line.contains("piece")));

                Program.signal(fetch, "INT");

                String said = new String(fetch.getErrorStream().readAllBytes(), UTF_8);
                assertEquals(130, fetch.waitFor());
                assertTrue(said.contains("notes-old1.txt"), said);
                assertEquals("theirs\nmine\n", Files.readString(directory.resolve("notes-old1.txt")));
            } finally {
                fetch.destroyForcibly();
            }
        }
    }
}
