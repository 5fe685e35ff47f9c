package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Loopback;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes tell others an address at which these can reach them.
@Tag("proof")
class ListenAddressesIT {
    @TempDir
    private Path directory = Path.of("");

    private Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }

    @Test
    void areThoseTowardsTheFeedInPlaceOfEveryInterface() throws IOException {
        try (DatagramSocket feed = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            feed.setSoTimeout(120_000);
            DatagramPacket request = new DatagramPacket(new byte[6], 6);

            try (Running detector = Shell.in(directory)
                    .start("live", "arbitrage", "127.0.0.1:" + feed.getLocalPort(), "--listen", "0.0.0.0:0")) {
                detector.prints("LIVE ");
                feed.receive(request);
            }

            assertEquals(
                    InetAddress.getLoopbackAddress(), InetAddress.getByAddress(Arrays.copyOf(request.getData(), 4)));
        }
    }

    @Test
    void areThoseTowardsTheGcdInPlaceOfEveryInterface() throws IOException {
        try (Program gcd = Program.dsim(directory, "serve", "gcd", "--port", "0");
                Program member = Program.dsim(
                        directory,
                        "live",
                        "bully",
                        "--gcd",
                        "127.0.0.1:" + gcd.port(),
                        "--listen",
                        "0.0.0.0:0",
                        "--answer-within",
                        "5min",
                        "--coordinator-within",
                        "10min")) {
            member.prints("p1 has joined");
            gcd.prints(" at 127.0.0.1:");
        }
    }

    @Test
    void areThoseTowardsTheSeedsInPlaceOfEveryInterface() throws IOException {
        try (Program seed = Program.dsim(directory, "live", "gossip-seed", "--port", "0")) {
            Files.writeString(directory.resolve("seeds"), "127.0.0.1:" + seed.port());
            try (Program peer =
                    Program.dsim(directory, "live", "gossip-peer", "--seeds", "seeds", "--listen", "0.0.0.0:0")) {
                seed.prints("seed registers 127.0.0.1:" + peer.port());
            }
        }
    }

    @Test
    void ofTheMembersOfAGcdAreOnItsHostIfItAcceptsAny() {
        String serve = "serve gcd --members 1 --bots 1 --for 100ms --listen " + Loopback.assumed("127.0.0.2") + ":0";

        dsim(serve + " --any-host").assertSays(ExitCode.OK, "member1 at 127.0.0.2:", "bot1 at 127.0.0.2:");
        dsim(serve).assertSays(ExitCode.OK, "gcd at 127.0.0.2:", "bot1 at 127.0.0.1:", "add --any-host");
    }

    @Test
    void ofAServerOnEveryInterfaceAreShownAsGiven() {
        dsim("serve gcd --members 1 --any-host --listen 0.0.0.0:0 --for 1ms")
                .assertSays(ExitCode.OK, "gcd at 0.0.0.0:", "give --listen the IP address of one interface");
    }
}
