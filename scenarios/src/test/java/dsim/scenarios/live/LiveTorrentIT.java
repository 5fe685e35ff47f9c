package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dsim.random.Mix;
import dsim.scenarios.cli.InProcess;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Screen;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Loopback;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.workspace.Inputs;
import dsim.scenarios.workspace.Invocation;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for torrents exchange files with each other, and with other clients where these are installed. */
class LiveTorrentIT {

    private static final int SIZE = 1_000_003;
    private static final int PIECE = 16_384;
    private static final byte[] CONTENT = content();

    @TempDir
    private Path directory = Path.of("");

    private final ExecutorService background = Executors.newCachedThreadPool();
    private final List<Process> processes = new ArrayList<>();
    private String tracker = "";

    private static byte[] content() {
        ByteBuffer content = ByteBuffer.allocate(SIZE + Long.BYTES);
        for (int i = 0; content.position() < SIZE; i++) {
            content.putLong(Mix.finish(i));
        }
        return Arrays.copyOf(content.array(), SIZE);
    }

    @BeforeEach
    void serve() throws IOException {
        Files.createDirectories(directory.resolve("source/data/sub"));
        Files.write(directory.resolve("source/data/a"), Arrays.copyOf(CONTENT, 400_000));
        Files.write(directory.resolve("source/data/sub/b"), Arrays.copyOfRange(CONTENT, 400_000, SIZE));
        tracker = start("serve", "tracker", "--port", "0", "--announce-every", "1s");
        assertEquals(
                ExitCode.OK,
                run("torrent-make", "source/data", "--tracker", "http://" + tracker + "/announce", "--out", "x.torrent")
                        .exitCode());
    }

    @AfterEach
    void stop() throws InterruptedException {
        processes.forEach(Process::destroyForcibly);
        background.shutdownNow();
        assertTrue(background.awaitTermination(2, TimeUnit.MINUTES));
    }

    private Shell.Said run(String... args) {
        return Shell.in(directory).run(args);
    }

    /** Starts a command that runs until the end of the test, and returns where its node listens. */
    private String start(String... args) throws IOException {
        PipedReader reader = new PipedReader(1 << 16);
        PrintWriter out = new PrintWriter(new PipedWriter(reader));
        background.execute(() -> InProcess.run(
                new Console(
                        out,
                        new PrintWriter(new StringWriter()),
                        false,
                        new Screen(false, ImmutableMap.of()),
                        Shell.STOPPED,
                        directory,
                        ImmutableMap.of(),
                        Invocation.byName(),
                        AlgorithmRegistry.ofClassPath(),
                        new Inputs(),
                        out,
                        Optional.empty()),
                args));
        BufferedReader lines = new BufferedReader(reader);
        String line = lines.readLine();
        while (!line.contains(" at 127.0.0.")) {
            line = lines.readLine();
        }
        return line.replaceFirst(".* at ", "");
    }

    private Shell.Said fetch(String into, String... more) {
        List<String> args =
                new ArrayList<>(List.of("live", "torrent-fetch", "x.torrent", "--out", into, "--for", "5min"));
        args.addAll(List.of(more));
        return run(args.toArray(String[]::new));
    }

    private void assertFetched(String into) throws IOException {
        byte[] found = new byte[SIZE];
        byte[] first = Files.readAllBytes(directory.resolve(into).resolve("data/a"));
        byte[] second = Files.readAllBytes(directory.resolve(into).resolve("data/sub/b"));
        assertEquals(SIZE, first.length + second.length);
        System.arraycopy(first, 0, found, 0, first.length);
        System.arraycopy(second, 0, found, first.length, second.length);
        assertArrayEquals(CONTENT, found);
    }

    @Test
    void resumesAndRecordsADownload() throws IOException {
        start("live", "torrent-seed", "x.torrent", "--dir", "source");
        Files.createDirectories(directory.resolve("target/data"));
        Files.write(directory.resolve("target/data/a"), Arrays.copyOf(CONTENT, 10 * PIECE + 5));

        Shell.Said fetched = fetch("target", "--record", "x.rec");

        assertEquals(ExitCode.OK, fetched.exitCode(), fetched.err());
        assertFetched("target");
        assertTrue(fetched.out().contains("  stored-before  10\n"), fetched.out());
        assertTrue(fetched.out().contains("  received       0.8 MB\n"), fetched.out());
        assertTrue(Files.size(directory.resolve("x.rec")) < SIZE / 4);
        Shell.Said replayed = run("replay", "x.rec");
        assertEquals(ExitCode.OK, replayed.exitCode(), replayed.err());
        assertTrue(replayed.out().contains("  replay    identical: "), replayed.out());
    }

    @Test
    void exchangesFilesWithAria2() throws IOException, InterruptedException {
        assumeTrue(isInstalled("aria2c"), "aria2 is not installed");
        start("live", "torrent-seed", "x.torrent", "--dir", "source");

        assertEquals(
                0,
                aria2(Loopback.assumed("127.0.0.4"), "--seed-time=0", "-d", "other")
                        .waitFor());
        assertFetched("other");
    }

    @Test
    void downloadsFromAria2() throws IOException, InterruptedException {
        assumeTrue(isInstalled("aria2c"), "aria2 is not installed");
        aria2(Loopback.assumed("127.0.0.4"), "--seed-ratio=0", "--check-integrity=true", "-d", "source");

        Shell.Said fetched = fetch("target");

        assertEquals(ExitCode.OK, fetched.exitCode(), fetched.err());
        assertFetched("target");
    }

    private static boolean isInstalled(String program) {
        return Splitter.on(':').splitToList(System.getenv().getOrDefault("PATH", "")).stream()
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    private Process aria2(String host, String... more) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "aria2c",
                "--no-conf",
                "--enable-dht=false",
                "--enable-dht6=false",
                "--bt-enable-lpd=false",
                "--enable-peer-exchange=false",
                "--disable-ipv6=true",
                "--async-dns=false",
                "--file-allocation=none",
                "--listen-port=" + freePort(host),
                "--interface=" + host));
        command.addAll(List.of(more));
        command.add("x.torrent");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        processes.add(process);
        return process;
    }

    private static int freePort(String host) throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            return free.getLocalPort();
        }
    }

    /** At first, the only seed sends zeros for every block. */
    @Test
    void bansAPeerThatSendsWrongData() throws IOException {
        byte[] infoHash = infoHash();
        CountDownLatch lied = new CountDownLatch(1);
        try (ServerSocket liar = new ServerSocket(0, 50, InetAddress.getByName(Loopback.assumed("127.0.0.9")))) {
            announce(infoHash, liar);
            background.execute(() -> lie(liar, infoHash, lied));
            background.execute(() -> {
                try {
                    lied.await();
                    start("live", "torrent-seed", "x.torrent", "--dir", "source");
                } catch (IOException | InterruptedException e) {
                    throw new AssertionError(e);
                }
            });

            Shell.Said fetched = fetch("target");

            assertEquals(ExitCode.OK, fetched.exitCode(), fetched.err());
            assertFetched("target");
            assertFalse(fetched.out().contains("  wrong-hashes   0\n"), fetched.out());
        }
    }

    private byte[] infoHash() {
        String hex = run("torrent-make", "source/data", "--out", "y.torrent")
                .out()
                .replaceAll("(?s).*info-hash +([0-9a-f]{40}).*", "$1");
        return HexFormat.of().parseHex(hex);
    }

    private void announce(byte[] infoHash, ServerSocket seed) throws IOException {
        int colon = tracker.indexOf(':');
        try (Socket socket = new Socket(
                InetAddress.getByName("127.0.0.1"),
                Integer.parseInt(tracker.substring(colon + 1)),
                seed.getInetAddress(),
                0)) {
            String hash = URLEncoder.encode(
                            new String(infoHash, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1)
                    .replace("+", "%20");
            String request = "GET /announce?info_hash=" + hash + "&peer_id=-XX0000-aaaaaaaaaaaa&port="
                    + seed.getLocalPort() + "&uploaded=0&downloaded=0&left=0&event=started HTTP/1.0\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().readAllBytes();
        }
    }

    private static void lie(ServerSocket listening, byte[] infoHash, CountDownLatch lied) {
        while (!listening.isClosed()) {
            try (Socket socket = listening.accept()) {
                DataInputStream in = new DataInputStream(socket.getInputStream());
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                in.readNBytes(68);
                out.write("\u0013BitTorrent protocol\0\0\0\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII));
                out.write(infoHash);
                out.write("-XX0000-aaaaaaaaaaaa".getBytes(StandardCharsets.US_ASCII));
                byte[] all = new byte[(SIZE / PIECE + 8) / 8];
                for (int i = 0; i <= SIZE / PIECE; i++) {
                    all[i / 8] |= (byte) (0x80 >> i % 8);
                }
                out.writeInt(1 + all.length);
                out.write(5);
                out.write(all);
                out.writeInt(1);
                out.write(1);
                while (true) {
                    int size = in.readInt();
                    byte[] message = in.readNBytes(size);
                    if (size == 13 && message[0] == 6) {
                        int length = ByteBuffer.wrap(message).getInt(9);
                        out.writeInt(9 + length);
                        out.write(7);
                        out.write(message, 1, 8);
                        out.write(new byte[length]);
                        lied.countDown();
                    }
                }
            } catch (IOException e) {
                // this side is closed, or banned
            }
        }
    }

    @Test
    void takesATrackerForATorrentWithoutAUsableOne() throws IOException {
        start("live", "torrent-seed", "x.torrent", "--dir", "source");
        Path file = directory.resolve("x.torrent");
        String torrent = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(
                file,
                "d8:announce17:udp://127.0.0.1:1" + torrent.substring(torrent.indexOf("4:info"), torrent.length() - 1)
                        + "8:url-list1:xe",
                StandardCharsets.ISO_8859_1);

        fetch("target").assertSays(ExitCode.USAGE, "--tracker", "Not supported, and left out: web seeds, UDP trackers");
        fetch("target", "--tracker", tracker).assertSays(ExitCode.OK, "in the folder 'target' is complete");
        fetch("other", "--tracker", "http://" + tracker + "/a").assertSays(ExitCode.OK);

        assertFetched("target");
    }

    @Test
    void namesWhatIsNotSupportedAndItsDefaults() throws IOException {
        Files.writeString(directory.resolve("x.torrent"), "d4:infod9:file treede12:meta versioni2e4:name1:aee");

        fetch("target").assertSays(ExitCode.USAGE, "version 2 (BEP 52) are not supported");
        run("live", "torrent-fetch", "magnet:?xt=urn:btih:00", "--out", "target")
                .assertSays(ExitCode.USAGE, "magnet links");
        run("live", "torrent-fetch", "--help").assertSays(ExitCode.OK, "peer (default: 128)", "stays (default: 0s)");
    }
}
