package dsim.algorithms.torrent.history;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithms.torrent.protocol.FileTransfer;
import dsim.algorithms.torrent.protocol.SwarmConfig;
import dsim.algorithms.torrent.protocol.Torrent;
import dsim.check.Condition;
import dsim.network.Bandwidth;
import java.util.List;
import java.util.function.Predicate;

/// The distribution of a file to many nodes, with what limits it: sizes and bandwidths.
///
/// @param parties the nodes, at least one of which has the file
/// @param hasServer whether the nodes are a plain server and its clients, and not a swarm
public record Distribution(Torrent torrent, ImmutableList<Party> parties, boolean hasServer) {

    private static final double BITS = 8;

    /// Nodes with the same bandwidth.
    ///
    /// @param hasFile whether they have the file at the start
    /// @param isUploading whether they upload to others
    /// @param up bits per second of each node; infinite if unlimited
    /// @param down bits per second of each node; infinite if unlimited
    public record Party(
            String name, ImmutableList<Address> nodes, boolean hasFile, boolean isUploading, double up, double down) {

        private double upload() {
            return isUploading ? nodes.size() * up : 0;
        }
    }

    public static Distribution ofSwarm(List<NodeGroup<SwarmConfig>> groups) {
        return new Distribution(
                groups.getFirst().config().content().torrent(),
                groups.stream()
                        .map(group -> party(
                                group,
                                group.nodes(),
                                group.config().seed(),
                                !group.config().peer().freeRider()))
                        .collect(ImmutableList.toImmutableList()),
                false);
    }

    public static Distribution ofServer(List<NodeGroup<FileTransfer.Config>> groups) {
        ImmutableList.Builder<Party> parties = ImmutableList.builder();
        for (NodeGroup<FileTransfer.Config> group : groups) {
            Address server = group.config().server();
            if (group.nodes().contains(server)) {
                parties.add(party(group, ImmutableList.of(server), true, true));
            }
            ImmutableList<Address> clients = group.nodes().stream()
                    .filter(node -> !node.equals(server))
                    .collect(ImmutableList.toImmutableList());
            if (!clients.isEmpty()) {
                parties.add(party(group, clients, false, false));
            }
        }
        return new Distribution(groups.getFirst().config().content().torrent(), parties.build(), true);
    }

    private static Party party(NodeGroup<?> group, ImmutableList<Address> nodes, boolean hasFile, boolean isUploading) {
        return new Party(group.name(), nodes, hasFile, isUploading, rate(group.up()), rate(group.down()));
    }

    private static double rate(Bandwidth bandwidth) {
        return bandwidth.isLimited() ? bandwidth.bitsPerSecond() : Double.POSITIVE_INFINITY;
    }

    public double bits() {
        return BITS * torrent.length();
    }

    /// The time for which a piece occupies an uplink, in seconds.
    double pieceSeconds(double bitsPerSecond) {
        return BITS * torrent.pieceLength() / bitsPerSecond;
    }

    /// The number of nodes that need the file.
    public int downloaders() {
        return nodes(party -> !party.hasFile()).size();
    }

    /// The total upload bandwidth of the nodes that have the file at the start.
    double sourceRate() {
        return parties.stream()
                .filter(Party::hasFile)
                .mapToDouble(Party::upload)
                .sum();
    }

    double totalRate() {
        return parties.stream().mapToDouble(Party::upload).sum();
    }

    private double slowestDownload() {
        return parties.stream()
                .filter(party -> !party.hasFile())
                .mapToDouble(Party::down)
                .min()
                .orElse(Double.POSITIVE_INFINITY);
    }

    /// The time in which a server alone reaches all nodes at the earliest: `max(N F / u_s, F / d_min)`, in seconds.
    public double serverBound() {
        return Math.max(downloaders() * bits() / sourceRate(), bits() / slowestDownload());
    }

    /// The time in which peers reach all nodes at the earliest: `max(F / u_s, F / d_min, N F / (u_s + sum of u_i))`, in
    /// seconds. If only the source uploads, this is [#serverBound].
    public double peerBound() {
        return Math.max(earliest(downloaders()), bits() / slowestDownload());
    }

    /// The time at which some number of nodes can have the file at the earliest, in seconds.
    double earliest(int nodes) {
        return Math.max(bits() / sourceRate(), nodes * bits() / totalRate());
    }

    /// Whether every node that needs the file has received it.
    public Condition isComplete() {
        return new Completion(nodes(Party::hasFile), nodes(party -> !party.hasFile()), hasServer, true);
    }

    /// Whether the file has reached some node, and all other nodes that need it and have not crashed.
    public Condition isCompleteWhereRunning() {
        return new Completion(nodes(Party::hasFile), nodes(party -> !party.hasFile()), hasServer, false);
    }

    public List<Address> nodes(Predicate<Party> which) {
        return parties.stream()
                .filter(which)
                .flatMap(party -> party.nodes().stream())
                .toList();
    }
}
