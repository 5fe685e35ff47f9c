package dsim.algorithms.bitcoin.history;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.BlockMessage;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Submitting;
import dsim.algorithms.bitcoin.protocol.peer.PeerConfig;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockAccepted;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockAnnounced;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockIgnored;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockRejected;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.Connected;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.PeerMisbehaved;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.SideBlockStored;
import dsim.document.Numbers;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The blocks that each node accepted, with their senders. Blocks are identified by the hash of all their bytes, as a
/// tampered block can have the header hash of the original; nodes are identified by host.
public final class BlockSpread implements MessageSink {

    private final Set<Hash256> tampered = new LinkedHashSet<>();
    private final Map<String, List<Hash256>> added = new LinkedHashMap<>();
    private final Map<String, Hash256> tips = new LinkedHashMap<>();
    private final Map<String, Map<Hash256, Hash256>> contents = new LinkedHashMap<>();
    private final Map<Hash256, Map<String, Integer>> hops = new LinkedHashMap<>();
    private final Set<String> everTampered = new LinkedHashSet<>();
    private final Set<String> nowTampered = new LinkedHashSet<>();
    private final Multiset<Hash256> tipCounts = LinkedHashMultiset.create();

    /// The hashes of the blocks that have arrived without a proof of work, and the first node that has not rejected
    /// such a tampered block.
    private final Set<Hash256> withoutWork = new HashSet<>();

    private Optional<String> carelessNode = Optional.empty();
    private long relayed;
    private int hopsMax;
    private long tamperedArrivals;
    private final Map<Address, Supplier<Hash256>> firstTips = new HashMap<>();

    /// Follows only the nodes that accept blocks.
    public BlockSpread() {}

    /// Follows all running nodes that are configured to be linked to another full node. A node without links, such as
    /// the source of a client's block, counts only once it accepts a block.
    public BlockSpread(List<NodeGroup<PeerConfig>> groups) {
        ImmutableSet<String> called = groups.stream()
                .flatMap(group -> group.config().calls().orElse(ImmutableList.of()).stream())
                .map(Address::host)
                .collect(ImmutableSet.toImmutableSet());
        for (NodeGroup<PeerConfig> group : groups) {
            PeerConfig config = group.config();
            Supplier<Hash256> tip = Suppliers.memoize(config::firstTip);
            boolean isLinked = config.calls().isPresent() || config.links() > 0;
            group.nodes().stream()
                    .filter(node -> isLinked || called.contains(node.host()))
                    .forEach(node -> firstTips.put(node, tip));
        }
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            added.remove(event.node().host());
            nowTampered.remove(event.node().host());
            Optional.ofNullable(tips.remove(event.node().host())).ifPresent(tipCounts::remove);
        } else if (event.kind() == TraceEvent.Kind.START) {
            Optional.ofNullable(firstTips.get(event.node()))
                    .ifPresent(tip -> setTip(event.node().host(), tip.get()));
        } else if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            on(event.node(), event.subject());
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && !tampered.isEmpty()
                && event.subject() instanceof BlockMessage message
                && !message.block().header().hasProofOfWork()) {
            withoutWork.add(message.block().hash());
        }
    }

    private void on(Address at, Object fact) {
        String node = at.host();
        if (fact instanceof Submitting shows && shows.isTampered()) {
            if (tampered.add(shows.content())) {
                added.forEach(this::inspect);
            }
        } else if (fact instanceof PeerObservation observation) {
            switch (observation) {
                case SideBlockStored kept -> onSideBlockStored(node, kept);
                case BlockAccepted took -> took(node, took);
                case BlockRejected rejected -> arrived(rejected.content());
                case BlockIgnored ignored -> onBlockIgnored(node, ignored);
                case Connected _, PeerMisbehaved _, BlockAnnounced _ -> {} // none of these judges a block
            }
        }
    }

    private void onSideBlockStored(String node, SideBlockStored kept) {
        remember(node, kept.hash(), kept.content());
        notRejected(node, kept.hash(), kept.content());
    }

    private void onBlockIgnored(String node, BlockIgnored ignored) {
        arrived(ignored.content());
        notRejected(node, ignored.hash(), ignored.content());
    }

    private void notRejected(String node, Hash256 hash, Hash256 content) {
        if (carelessNode.isEmpty() && tampered.contains(content) && withoutWork.contains(hash)) {
            carelessNode = Optional.of(node);
        }
    }

    private void setTip(String node, Hash256 tip) {
        Optional.ofNullable(tips.put(node, tip)).ifPresent(tipCounts::remove);
        tipCounts.add(tip);
    }

    private void arrived(Hash256 content) {
        tamperedArrivals += tampered.contains(content) ? 1 : 0;
    }

    private void remember(String node, Hash256 hash, Hash256 content) {
        arrived(content);
        contents.computeIfAbsent(node, _ -> new LinkedHashMap<>()).put(hash, content);
    }

    private void took(String node, BlockAccepted took) {
        remember(node, took.hash(), took.content());
        setTip(node, took.hash());
        List<Hash256> chain = added.computeIfAbsent(node, _ -> new ArrayList<>());
        for (int i = 0; i < took.abandoned() && !chain.isEmpty(); i++) {
            chain.removeLast();
        }
        took.joined()
                .forEach(hash ->
                        chain.add(contents.getOrDefault(node, ImmutableMap.of()).getOrDefault(hash, hash)));
        inspect(node, chain);
        if (tampered.contains(took.content())) {
            everTampered.add(node);
        }
        Map<String, Integer> way = hops.computeIfAbsent(took.content(), _ -> new LinkedHashMap<>());
        Integer before = way.get(took.from().host());
        if (before != null) {
            relayed++;
        }
        int hop = before == null ? 0 : before + 1;
        way.putIfAbsent(node, hop);
        hopsMax = Math.max(hopsMax, hop);
    }

    private void inspect(String node, List<Hash256> chain) {
        if (chain.stream().anyMatch(tampered::contains)) {
            nowTampered.add(node);
        } else {
            nowTampered.remove(node);
        }
    }

    /// How often a node has accepted, stored, ignored or rejected a tampered block.
    public long tamperedArrivals() {
        return tamperedArrivals;
    }

    /// The number of running nodes.
    public int nodes() {
        return tips.size();
    }

    /// Whether a running node has accepted a block.
    public boolean hasAccepted() {
        return !added.isEmpty();
    }

    /// How often a node accepted a block as new tip from another node.
    public long relayed() {
        return relayed;
    }

    /// Length of the longest path of a block, from the first node that accepted it.
    public int hopsMax() {
        return hopsMax;
    }

    /// Nodes that have ever had a tampered block as tip.
    public Set<String> everTampered() {
        return everTampered;
    }

    /// Nodes whose best chain contains a tampered block now.
    public Set<String> tampered() {
        return nowTampered;
    }

    /// The number of distinct tips among the running nodes.
    public int tipCount() {
        return tipCounts.elementSet().size();
    }

    /// Whether no best chain contains a tampered block, and each tampered block without a proof of work was rejected.
    public boolean isTamperingRefused() {
        return nowTampered.isEmpty() && carelessNode.isEmpty();
    }

    /// Describes [#tampered].
    public String tamperedText() {
        List<String> nodes =
                added.keySet().stream().filter(nowTampered::contains).toList();
        if (nodes.isEmpty() && carelessNode.isPresent()) {
            return carelessNode.get() + " has not rejected a tampered block, although its hash is above the target";
        }
        return switch (nodes.size()) {
            case 0 ->
                "no best chain contains a tampered block; such blocks arrived "
                        + Numbers.counted(tamperedArrivals, "time");
            case 1 -> nodes.getFirst() + " has a tampered block on its best chain";
            default -> nodes.size() + " nodes have a tampered block on their best chain, such as " + nodes.getFirst();
        };
    }

    /// Describes [#tipCount].
    public String tipText() {
        if (!hasAccepted()) {
            return "no node has accepted a block";
        }
        return Numbers.counted(tips.size(), "linked node")
                + (tipCount() <= 1
                        ? " with " + Numbers.counted(tipCount(), "tip")
                        : " end their best chains with " + tipCount() + " different blocks");
    }
}
