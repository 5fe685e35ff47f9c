package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import dsim.network.Link;
import dsim.network.TcpModel;
import dsim.sim.Encoding;

/**
 * The network between the nodes.
 *
 * @param base the default properties of a link
 * @param rules the exceptions; later rules override earlier ones, property by property
 * @param bytes whether messages are encoded as bytes
 * @param tcp how connections use the network
 * @param isLatencyPerPair whether latencies are drawn once for each pair of nodes, and not for each message
 */
public record NetworkPlan(
        Link base, ImmutableList<LinkRule> rules, Encoding bytes, TcpModel tcp, boolean isLatencyPerPair) {

    /** A network with the default TCP, and a latency for each message. */
    public NetworkPlan(Link base, ImmutableList<LinkRule> rules, Encoding bytes) {
        this(base, rules, bytes, TcpModel.RENO, false);
    }
}
