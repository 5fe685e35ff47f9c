package dsim.algorithms.torrent;

import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;
import java.time.Duration;

/// The lab in which a server and a swarm of peers distribute the same file.
public final class TorrentLab {

    /// The server needs 4.8 h to send 1 GiB to 20 clients, so a run gets 8 h for each GiB.
    private static final Places SIZE = new Places.Size(Duration.ofHours(2), Duration.ofHours(8));

    public static final Lab LAB = Lab.named("torrent", "file distribution")
            .scenario("torrent-server-against-peers")
            .topic("bittorrent")
            .metric("distribution.time")
            .server("serve", "tracker")
            .input("--size", "4MiB", "the size of the file", SIZE)
            .input("--nodes", "peer=5", "the number of peers; client=5 sets the clients")
            .input("--piece", "512KiB", "the size of a piece")
            .input("--slots", "2", "how many peers a peer serves at once")
            .input("--selection", "random", "the next piece: rarest, random or in-order")
            .alternative("For an exercise with its own transfer rates", "measure distribution --help")
            .experiment("Are peers still faster if there are only five?", "--nodes client=5 --nodes peer=5")
            .experiment("How long does a smaller file take?", "--size 4MiB")
            .experiment("Does a ten times faster server beat the peers?", "--set nodes.server.up.rate=100Mbit/s")
            .experiment("What if the clients download slowly?", "--set nodes.client.down=250kbit/s")
            .experiment("Do the peers finish if the seed crashes?", "--crash seed@60s")
            .build();

    private TorrentLab() {}
}
