package dsim.scenarios.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Live commands exit with 0 after ordinary work. The tests of the other protocols show this for their own commands. */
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
