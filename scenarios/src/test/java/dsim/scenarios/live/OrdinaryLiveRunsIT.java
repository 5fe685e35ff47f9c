package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Live commands exit with 0 after ordinary work. The tests of the other protocols show this for their own commands.
class OrdinaryLiveRunsIT {

    private static final String PATIENT = " --answer-within " + Running.PATIENCE;

    @TempDir
    private Path directory;

    private Running start(String line) {
        return Shell.in(directory).start(line.split(" ", -1));
    }

    private Shell.Said run(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    private static String address(Running command) {
        return "127.0.0.1:" + command.port();
    }

    @Test
    void storesReadsAndRemovesAValueInARingOfOne() throws IOException {
        Files.writeString(directory.resolve("table.csv"), "id,name,position,year\nk,Ada,,1\n");
        try (Running node = start("live chord --listen 127.0.0.1:0" + PATIENT)) {
            run("live chord-put " + address(node) + " table.csv").assertSays(0);
            run("live chord-get " + address(node) + " k1").assertSays(0, "Ada");
            run("live chord-remove " + address(node) + " k1").assertSays(0);

            node.stop().assertSays(0);
        }
    }

    @Test
    void suggestsTheListedAddressToANodeAtARandomPort() throws IOException {
        try (Running listed = start("live gossip-seed --port 0")) {
            String address = "127.0.0.1:" + listed.port();
            Files.writeString(directory.resolve("class.txt"), address);
            for (String command : List.of("live gossip-seed --seeds class.txt", "live berkeley-node " + address)) {
                try (Running node = start(command)) {
                    node.prints("dsim " + command, " --listen " + address, "LIVE ");
                }
            }
        }
    }

    @Test
    void suggestsPeersWithDegreesForTheUsersFile() throws IOException {
        try (Running seed = start("live gossip-seed --port 0")) {
            Files.writeString(directory.resolve("class.txt"), "127.0.0.1:" + seed.port());
            try (Running peers = start("live gossip-peer --seeds class.txt --count 2")) {
                peers.prints("peer1 has joined", "peer2 has joined");
                for (String options : List.of("--live class.txt", "--live --seeds class.txt")) {
                    run("measure alpha " + options)
                            .assertSays(
                                    4, "the seeds answer", "dsim live gossip-peer --seeds class.txt --dialect degrees");
                }
            }
        }
    }

    @Test
    void blamesNeitherTheClientNorMissingBlocksInTheLabWithBlockZero() {
        try (Running node = start("serve bitcoin --port 0 --extend")) {
            Shell.Said said = run("live bitcoin 127.0.0.1:" + node.port() + " --su-id 1230000 --brief");

            said.assertSays(0, "The original block is valid.");
            node.stop().assertSays(0, "begins with a message of the network main");
        }
    }

    @Test
    void saysOnceThatAChainIsTooShort() {
        try (Running node = start("serve bitcoin --port 0 --network regtest")) {
            Shell.Said said =
                    run("live bitcoin 127.0.0.1:" + node.port() + " --network regtest --su-id 1234567 --brief");

            said.assertSays(4, "--extend");
            String all = said.out() + said.err();
            assertEquals(1, Pattern.compile("too-short").matcher(all).results().count(), all);
        }
    }

    @Test
    void suggestsAServerWithTheTransportOfTheClient() throws IOException {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            int port = closed.getLocalPort();
            run("live uppercase 127.0.0.1:" + port + " hi --transport tcp")
                    .assertSays(4, "dsim serve uppercase --port " + port + " --transport tcp");
        }
    }

    @Test
    void registersASingleGossipPeer() throws IOException {
        try (Running seed = start("live gossip-seed --port 0")) {
            Files.writeString(directory.resolve("seeds.txt"), address(seed));
            try (Running peer = start("live gossip-peer --seeds seeds.txt --liveness-every never" + PATIENT)) {
                peer.prints("has joined").stop().assertSays(0);
            }
            seed.stop().assertSays(0);
        }
    }

    @Test
    void correctsAClockByABerkeleyMaster() {
        try (Running master = start("serve berkeley --port 0 --every 200ms");
                Running slave = start("live berkeley " + address(master) + " --every 100ms")) {
            slave.prints("corrects its clock").stop().assertSays(0);
            master.stop().assertSays(0);
        }
    }

    @Test
    void keepsTheCorrectionsOfASlaveWhoseMasterEndsFirst() {
        try (Running master = start("serve berkeley --port 0 --every 200ms");
                Running slave = start("live berkeley " + address(master) + " --every 100ms --offset=-20min --brief")) {
            slave.prints("corrects its clock");
            master.stop();

            slave.prints("has no master")
                    .stop()
                    .assertSays(4, "would be corrected by", "forward by", "UNREACHABLE master");
        }
    }

    @Test
    void correctsAClockInABerkeleyGroupOfTwo() throws IOException {
        String first;
        String second;
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            first = "127.0.0.1:" + one.getLocalPort();
            second = "127.0.0.1:" + other.getLocalPort();
        }
        String node = "live berkeley-node " + first + "," + second + " --every 400ms --answer-within 300ms --listen ";
        try (Running one = start(node + first);
                Running other = start(node + second)) {
            one.prints("corrects its clock");
            other.prints("corrects its clock").stop().assertSays(0);
            one.stop().assertSays(0);
        }
    }

    @Test
    void seedsATorrent() throws IOException {
        Files.writeString(directory.resolve("song"), "la");
        try (Running tracker = start("serve tracker --port 0 --announce-every 1s")) {
            run("torrent-make song --out x.torrent --tracker http://" + address(tracker) + "/announce")
                    .assertSays(0);
            try (Running seed = start("live torrent-seed x.torrent --dir .")) {
                run("live torrent-fetch x.torrent --out copy --for " + Running.PATIENCE)
                        .assertSays(0);

                seed.stop().assertSays(0);
            }
        }
    }

    @Test
    void followsAFeedWithoutArbitrage() {
        try (Running feed = start("serve pricefeed --port 0 --arbitrage 0%");
                Running detector =
                        start("live arbitrage " + address(feed) + " --record d.rec --max-age " + Running.PATIENCE)) {
            detector.records(directory.resolve("d.rec"), "Received").stop().assertSays(0, "not tested");
        }
    }
}
