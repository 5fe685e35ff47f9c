package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.net.InetAddresses;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class NtpCommandsIT {

    @TempDir
    private Path directory = Path.of("");

    private Shell.Said run(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    /// An offset of 20 years puts the server after the wrap-around of NTP's seconds.
    @Test
    void measureTheOffsetOfAServerAndReplayIt() {
        try (Running server =
                Shell.in(directory).start("serve", "clock", "--dialect", "ntp", "--port", "0", "--offset", "175200h")) {
            Shell.Said said = run("live cristian 127.0.0.1:" + server.port()
                    + " --dialect ntp --tries 1 --answer-within 5min --record ntp.rec --json");

            said.assertSays(ExitCode.OK);
            JsonNode report = new ObjectMapper().readTree(said.out());
            assertEquals(
                    175_200 * 3600.0,
                    report.requiredAt("/clock/offset").asDouble(),
                    report.requiredAt("/clock/bound").asDouble() + 0.001);
            assertFalse(said.out().contains("--zone"), said.out());
        }
        run("replay ntp.rec").assertSays(ExitCode.OK, "identical");
    }

    /// The answer is laid out by RFC 5905, section 7.4: leap indicator 3, version 4, mode 4, stratum 0, and the code as
    /// the reference.
    @ParameterizedTest
    @CsvSource({"RATE, --tries 4", "DENY, --every 15s"})
    void stopAtAKissOfDeath(String code, String options) throws IOException {
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(300_000);
            CompletableFuture<Shell.Said> client = CompletableFuture.supplyAsync(() -> run("live cristian 127.0.0.1:"
                    + server.getLocalPort() + " --dialect ntp --answer-within 5min --record ntp.rec " + options));
            DatagramPacket packet = new DatagramPacket(new byte[48], 48);
            server.receive(packet);
            ByteBuffer kiss = ByteBuffer.wrap(packet.getData());
            kiss.put(0, (byte) 0xe4)
                    .put(12, code.getBytes(StandardCharsets.US_ASCII))
                    .putLong(24, kiss.getLong(40));
            server.send(packet);

            client.join().assertSays(ExitCode.UNREACHABLE, code);

            server.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, () -> server.receive(packet));
        }
        assertTrue(run("replay ntp.rec").out().contains("identical"));
    }

    @Test
    void askAnIpv6MemberAfterAnIpv4Member() throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddresses.forString("::1")) != null, "there is no IPv6");
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                DatagramSocket second = new DatagramSocket(0, InetAddresses.forString("::1"))) {
            String first = "127.0.0.1:" + silent.getLocalPort();
            run("live cristian " + first + " --dialect ntp --tries 1 --answer-within 1ms --set pool=['" + first
                            + "','[::1]:" + second.getLocalPort() + "']")
                    .assertSays(ExitCode.UNREACHABLE);

            DatagramPacket request = new DatagramPacket(new byte[100], 100);
            second.setSoTimeout(300_000);
            second.receive(request);
            assertEquals(48, request.getLength());
        }
    }

    /// Only NTP limits `--every`, so the error shows the dialect. The invalid port ensures that nothing is ever sent.
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:123, 15s",
        "127.0.0.1 --dialect ntp, 15s",
        "::1 --dialect ntp, 15s",
        "127.0.0.1, --dialect ntp",
        "127.0.0.1 --dialect text, HOST:PORT",
        "123 --dialect ntp, HOST:PORT"
    })
    void tieTheDialectToItsPort(String server, String complaint) {
        Shell.Said said = run("live cristian " + server + " --every 14s --listen 70000");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.complaints().contains(complaint), said.err());
    }

    /// On a symmetric link, Cristian's estimate is exact.
    @Test
    void simulateTheSameDialect() throws IOException {
        Files.writeString(directory.resolve("ntp.yaml"), """
                stop: {at: 1min}
                network: {latency: 20ms, codec: always}
                nodes:
                  server: {run: time-server, params: {dialect: ntp}}
                  client: {run: cristian, clock: {offset: 7s}, params: {dialect: ntp, tries: 4, every: 15s}}
                expect: [{always: within-bound}, {metric: clock.offset, max: 1us}]
                """);

        run("run ntp.yaml").assertSays(ExitCode.OK);
    }
}
