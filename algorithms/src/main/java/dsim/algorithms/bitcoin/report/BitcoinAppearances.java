package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Deployment;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.history.BlockSpread;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation;
import dsim.algorithms.bitcoin.protocol.peer.PeerConfig;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockAccepted;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockRejected;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Shows the height of each full node, and its best block as its colour. A chain with a tampered block stands out.
public final class BitcoinAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private static final int SHOWN_DIGITS = 6;
    private static final long BURST_NANOS = 100_000_000;

    /// Among more nodes, a label is a bare number.
    private static final int FEW = 20;

    private final Map<Address, NodeGroup<PeerConfig>> groups = new HashMap<>();
    private final Map<Address, Appearance> tips = new HashMap<>();
    private final BlockSpread spread = new BlockSpread();

    /// The contents of the blocks that a node has accepted.
    private final Set<Hash256> accepted = new HashSet<>();

    private long acceptedAtNanos = -BURST_NANOS;

    public BitcoinAppearances(Deployment<PeerConfig> run) {
        run.groups().forEach(group -> group.nodes().forEach(node -> groups.put(node, group)));
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        spread.on(event);
        Address node = event.node();
        NodeGroup<PeerConfig> group = groups.get(node);
        if (group == null) {
            return ImmutableMap.of();
        } else if (event.kind() == TraceEvent.Kind.START) {
            PeerConfig config = group.config();
            int height = config.shortChain().orElse(config.network().heightMax());
            return ImmutableMap.of(
                    node,
                    tip(
                            node,
                            height,
                            config.network().atLeastTo(height).get(height).hash()));
        } else if (event.subject() instanceof BlockAccepted block) {
            Appearance tip = tip(node, block.height(), block.hash());
            return ImmutableMap.of(node, tip.news(news(event, block, tip)));
        } else if (event.subject() instanceof BlockRejected block) {
            return ImmutableMap.of(
                    node,
                    tips.getOrDefault(node, Appearance.of(""))
                            .caption(node.host() + " rejects block " + lastDigits(block.hash()) + " from "
                                    + block.from().name() + ": "
                                    + block.misbehavior().inWords())
                            .news(node.host() + " rejects a block: "
                                    + block.misbehavior().inWords()));
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            tips.remove(node);
        }
        return ImmutableMap.of();
    }

    static String lastDigits(Hash256 hash) {
        return lastDigits(hash.toString());
    }

    static String lastDigits(String digits) {
        return "…" + digits.substring(Math.max(0, digits.length() - SHOWN_DIGITS));
    }

    private Appearance tip(Address node, int height, Hash256 hash) {
        String block = "best block " + height + " (" + lastDigits(hash) + ")";
        String label = (groups.size() > FEW ? "" : "height ") + height;
        Appearance tip = spread.tampered().contains(node.host())
                ? Appearance.of(label).wrong(block + " on a tampered chain")
                : Appearance.of(label).group(block);
        tips.put(node, tip.share(1));
        return tip.share(1);
    }

    /// The first node with a block, unless it is catching up; a node that switches; and the last node of a group.
    private String news(TraceEvent event, BlockAccepted block, Appearance tip) {
        String node = event.node().host();
        String which = (tip.isWrong() ? "a tampered chain of height " : "block ") + block.height();
        boolean isFirst = accepted.add(block.content());
        boolean isBurst = event.timeNanos() - acceptedAtNanos < BURST_NANOS;
        acceptedAtNanos = event.timeNanos();
        NodeGroup<PeerConfig> group = Objects.requireNonNull(groups.get(event.node()));
        if (group.nodes().size() > 1
                && group.nodes().stream()
                        .allMatch(each -> tips.getOrDefault(each, Appearance.of(""))
                                .group()
                                .equals(tip.group()))) {
            return "all " + group.nodes().size() + " nodes of " + group.name() + " have " + which;
        } else if (block.abandoned() > 0) {
            return node + " switches to " + which;
        }
        return isFirst && !isBurst ? node + " accepts " + which : "";
    }

    /// Shows what a client has, and whether it forges blocks. Of a full node in another program, it knows the height.
    static ImmutableMap<Address, Appearance> ofClient(TraceEvent event) {
        String node = event.node().host();
        Optional<Appearance> own = Optional.empty();
        if (event.subject() instanceof ClientObservation.Connected peer
                && peer.peer().name().contains(":")) {
            return ImmutableMap.of(peer.peer(), Appearance.of("height " + peer.startHeight()));
        } else if (event.subject() instanceof ClientObservation.Connecting connecting) {
            own = Optional.of(Appearance.of("asks " + connecting.peer().name()).pointer(connecting.peer()));
        } else if (event.subject() instanceof ClientObservation.PeerFailed failed) {
            own = Optional.of(Appearance.of("")
                    .news(node + " gets no block from " + failed.peer().name() + ": "
                            + failed.failure().word()));
        } else if (event.subject() instanceof ClientObservation.Fetched fetched) {
            String has = "has block " + fetched.height();
            own = Optional.of(Appearance.of(has)
                    .share(1)
                    .news(node + " " + has + " from " + fetched.peer().name()));
        } else if (event.subject() instanceof ClientObservation.Submitting offer) {
            Appearance sender = Appearance.of((offer.isTampered() ? "forges: " : "submits: ") + offer.offer())
                    .pointer(offer.peer())
                    .news(node + " submits " + (offer.isTampered() ? "a tampered" : "the original") + " block to "
                            + offer.peer().name() + (offer.isTampered() ? " (" + offer.offer() + ")" : ""));
            sender = sender.caption(sender.news());
            own = Optional.of(offer.isTampered() ? sender.wrong("forger: has submitted a tampered block") : sender);
        }
        return own.map(appearance -> ImmutableMap.of(event.node(), appearance)).orElse(ImmutableMap.of());
    }
}
