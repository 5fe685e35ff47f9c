package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// How a seed treats its tracker and its callers, as seen on their sockets.
class SeedMannersIT {

    private static final InetAddress HOME = InetAddress.getLoopbackAddress();

    @TempDir
    private Path directory;

    private Running seed(ServerSocket tracker) throws IOException {
        tracker.setSoTimeout(300_000);
        Files.write(directory.resolve("f"), new byte[1000]);
        Shell shell = Shell.in(directory);
        shell.run(
                        "torrent-make",
                        "f",
                        "--tracker",
                        "http://127.0.0.1:" + tracker.getLocalPort() + "/announce",
                        "--out",
                        "x.torrent")
                .assertSays(ExitCode.OK);
        Running seed = shell.start("live", "torrent-seed", "x.torrent", "--dir", ".", "--json", "--record", "x.rec");
        try (Socket call = tracker.accept()) {
            assertEquals("started", event(call));
            call.getOutputStream()
                    .write("HTTP/1.0 200 OK\r\n\r\nd8:intervali1800e5:peers0:e".getBytes(StandardCharsets.US_ASCII));
        }
        return seed.records(directory.resolve("x.rec"), "receives Peers");
    }

    private static String event(Socket call) throws IOException {
        return new BufferedReader(new InputStreamReader(call.getInputStream(), StandardCharsets.US_ASCII))
                .readLine()
                .replaceFirst(".*&event=([a-z]+).*", "$1");
    }

    @Test
    void saysStoppedWithoutWaitingForTheAnswer() throws IOException {
        try (ServerSocket tracker = new ServerSocket(0, 5, HOME);
                Running seed = seed(tracker)) {
            seed.stop().assertSays(ExitCode.OK);

            try (Socket call = tracker.accept()) {
                assertEquals("stopped", event(call));
            }
        }
        Shell.in(directory).run("replay", "x.rec").assertSays(ExitCode.OK, "identical");
    }

    /// Message Stream Encryption begins with 96 to 608 bytes that look random.
    @ParameterizedTest
    @CsvSource({"95, true", "96, false", "608, false", "609, true"})
    void declinesOnlyAnEncryptedHandshakeQuietly(int size, boolean isReported) throws IOException {
        byte[] greeting = new byte[size];
        new Random(size).nextBytes(greeting);
        try (ServerSocket tracker = new ServerSocket(0, 5, HOME);
                Running seed = seed(tracker);
                Socket caller = new Socket(HOME, seed.port())) {
            caller.getOutputStream().write(greeting);

            Shell.Said said = seed.records(
                            directory.resolve("x.rec"), "(closes|disconnected from) 127.0.0.1:" + caller.getLocalPort())
                    .stop();

            assertEquals(isReported, JsonMapper.shared().readTree(said.out()).has("unread"));
        }
        Shell.in(directory).run("replay", "x.rec").assertSays(ExitCode.OK, "identical");
    }
}
