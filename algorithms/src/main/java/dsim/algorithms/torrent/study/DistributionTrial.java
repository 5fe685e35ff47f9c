package dsim.algorithms.torrent.study;

import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Trials;
import dsim.check.Measurement;
import java.util.Locale;
import java.util.Objects;

/**
 * One run of the textbook's example: a server with ten times the upload bandwidth of a node distributes a file to N nodes. Times are
 * in units of F/u, the time in which a node uploads the file; the textbook sets it to one hour.
 *
 * @param isSwarm whether the nodes send to each other
 * @param nodes N
 */
record DistributionTrial(boolean isSwarm, int nodes, long seed) {

    /** The upload bandwidth of the server, in multiples of a node's upload bandwidth. */
    static final double SERVER = 10;

    private static final int PIECES = 64;
    private static final int PIECE_BYTES = 256 << 10;
    private static final double BITS_PER_SECOND = 1e6;

    /** F/u in seconds. */
    private static final double UNIT = 8.0 * PIECES * PIECE_BYTES / BITS_PER_SECOND;

    /** The lower bound of the distribution time by a server. */
    static double serverBound(double nodes) {
        return Math.max(nodes / SERVER, 1 / SERVER);
    }

    /** The lower bound of the distribution time among peers. */
    static double peerBound(double nodes) {
        return Math.max(nodes / (nodes + SERVER), 1 / SERVER);
    }

    double bound() {
        return isSwarm ? peerBound(nodes) : serverBound(nodes);
    }

    /** The number of simulated events grows with it. */
    int cost() {
        return isSwarm ? 10 * nodes : nodes;
    }

    /**
     * Carries out the run.
     *
     * @return the distribution time
     * @throws IllegalStateException if a node has not received the file
     */
    double measure(Trials trials) {
        ImmutableMap<String, Measurement> measured = trials.simulate(isSwarm ? swarm() : server(), "seed=" + seed);
        Measurement completed = Objects.requireNonNull(measured.get("downloads.completed"));
        if (completed.value().orElse(0) != nodes) {
            throw new IllegalStateException(completed.value().orElse(0) + " of " + nodes + " nodes have the file");
        }
        return Objects.requireNonNull(measured.get("distribution.time")).value().orElseThrow() / UNIT;
    }

    private String server() {
        return text("""
                stop: {when: quiescent}
                network: {latency: 20ms, tcp: simple}
                nodes:
                  server: {run: file-transfer, up: {rate: 10Mbit/s, queue: 100h}, params: {size: 16MiB}}
                  client: {run: file-transfer, count: %d, up: 1Mbit/s, down: 20Mbit/s, params: {size: 16MiB}}
                """);
    }

    private String swarm() {
        return text("""
                stop: {at: 1000s}
                network: {latency: 20ms, tcp: simple}
                nodes:
                  tracker: {run: torrent-tracker, params: {announce-every: 1min}}
                  seed:
                    run: torrent-peer
                    up: {rate: 10Mbit/s, queue: 1h, fair: true}
                    params: {size: 16MiB, block: 256KiB, pipeline: 2, upload-limit: 10Mbit/s, seed: true}
                  peer:
                    run: torrent-peer
                    count: %d
                    up: {rate: 1Mbit/s, queue: 1h, fair: true}
                    down: {rate: 20Mbit/s, queue: 1h, fair: true}
                    params: {size: 16MiB, block: 256KiB, pipeline: 2, upload-limit: 1Mbit/s, connections: 20}
                """);
    }

    private String text(String yaml) {
        return String.format(Locale.ROOT, yaml, nodes);
    }
}
