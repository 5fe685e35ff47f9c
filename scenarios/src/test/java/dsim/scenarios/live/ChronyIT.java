package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// dsim's NTP against the real chrony. The options `-x` and `-Q` keep chrony from setting the clock.
@Tag("proof")
@EnabledIfSystemProperty(named = "chronyd", matches = ".+")
class ChronyIT {

    @TempDir
    private Path directory = Path.of("");

    private Shell.Said run(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    /// With directives on the command line, chrony reads no configuration of the machine.
    private Process chronyd(String mode, String... directives) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("chronyd"),
                mode,
                "-d",
                "-4",
                "-t",
                "300",
                "-U",
                "-u",
                System.getProperty("user.name")));
        command.addAll(List.of("cmdport 0", "bindcmdaddress /", "pidfile " + directory.resolve("pid")));
        command.addAll(List.of(directives));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /// For chrony, port 0 means that it serves nobody.
    private static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /// chrony prints nothing when its port opens, so this method asks until it gets an answer.
    private static void awaitAnswer(Process server, int port) throws IOException {
        byte[] request = new byte[48];
        request[0] = 0x23;
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout(100);
            while (server.isAlive()) {
                socket.send(new DatagramPacket(request, request.length, InetAddress.getLoopbackAddress(), port));
                try {
                    socket.receive(new DatagramPacket(new byte[48], 48));
                    return;
                } catch (SocketTimeoutException _) {
                    // chrony is still starting
                }
            }
        }
        throw new AssertionError(outputOf(server));
    }

    private static String outputOf(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private Shell.Said askChrony(String directive) throws IOException, InterruptedException {
        int port = freePort();
        Process server = chronyd("-x", "bindaddress 127.0.0.1", "port " + port, "allow 127.0.0.1", directive);
        try {
            awaitAnswer(server, port);
            return run("live cristian 127.0.0.1:" + port + " --dialect ntp --tries 2 --answer-within 5min --json");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void hasTheClockOfThisMachine() throws IOException, InterruptedException {
        Shell.Said said = askChrony("local stratum 3");

        said.assertSays(ExitCode.OK);
        JsonNode clock = new ObjectMapper().readTree(said.out()).required("clock");
        assertEquals(
                0, clock.required("offset").asDouble(), clock.required("bound").asDouble() + 0.001);
    }

    @Test
    void givesNoTimeWhileItIsUnsynchronized() throws IOException, InterruptedException {
        askChrony("# no source").assertSays(ExitCode.UNREACHABLE, "not synchronized");
    }

    /// chrony ignores round trips above `maxdelay`, so its error is at most half of that time.
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void measuresTheOffsetOfOurServer(int version) throws IOException {
        try (Running server =
                Shell.in(directory).start("serve", "clock", "--dialect", "ntp", "--port", "0", "--offset", "7250ms")) {
            String output = outputOf(chronyd(
                    "-Q",
                    "server 127.0.0.1 port " + server.port() + " iburst maxsamples 1 maxdelay 1 version " + version));

            Matcher error = Pattern.compile("wrong by (\\S+) seconds").matcher(output);
            assertTrue(error.find(), output);
            assertEquals(7.25, Double.parseDouble(error.group(1)), 0.5);
        }
    }
}
