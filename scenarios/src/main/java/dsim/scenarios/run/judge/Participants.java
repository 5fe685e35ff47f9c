package dsim.scenarios.run.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.fault.FaultReport;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.trace.MessageIdentity;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Tells the nodes that matter to a check from the bystanders. The participants are the nodes that the check judges,
/// and all nodes that have exchanged messages with a participant, or have tried to.
final class Participants implements TraceSink {
    private static final ImmutableSet<TraceEvent.Kind> KINDS =
            Sets.immutableEnumSet(TraceEvent.Kind.SEND, TraceEvent.Kind.DROP, TraceEvent.Kind.DISCONNECT);

    private final Set<String> judged;

    /// Messages matter only if a planned fault may hit a node that is not judged.
    private final boolean needsMessages;

    private final SetMultimap<String, String> partners = LinkedHashMultimap.create();

    /// The nodes to which each node has sent, or with which it has lost a connection.
    private final SetMultimap<String, String> receivers = LinkedHashMultimap.create();

    Participants(Scenario scenario, Check<?> check) {
        List<Address> all = scenario.nodes().toList();
        List<Address> named = CheckKind.of(check).nodes();
        if (named.isEmpty()) {
            named = scenario.nodes(group -> isJudged(group, check)).toList();
        }
        this.judged = ImmutableSet.copyOf(Lists.transform(named.isEmpty() ? all : named, Address::host));
        this.needsMessages = judged.size() < all.size()
                && scenario.faults().entries().stream().anyMatch(fault -> !fault.isRandom());
    }

    private static boolean isJudged(Group group, Check<?> check) {
        Optional<WatchRule.Key> fact = CheckKind.of(check).neededFact();
        if (fact.isPresent() && group.program().config() instanceof ProgramSettings program) {
            return program.has(fact.get());
        }
        return group.algorithm().equals(check.algorithm())
                || group.algorithm().checks().stream()
                        .anyMatch(own -> own.name().equals(check.name()));
    }

    @Override
    public void on(TraceEvent event) {
        if (kinds().contains(event.kind())
                && !event.peer().equals(TraceEvent.noNode())
                && receivers.put(event.node().host(), event.peer().host())) {
            partners.put(event.node().host(), event.peer().host());
            partners.put(event.peer().host(), event.node().host());
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return needsMessages ? KINDS : ImmutableSet.of();
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    /// Whether a fault has hit a participant, or a link that participants need. If the nodes of the fault are unknown,
    /// it may have.
    boolean areHitBy(FaultReport.Line fault) {
        Set<String> all = all();
        Optional<MessageIdentity> message = fault.entry().fault().singleMessage();
        List<Address> nodes = message.isPresent() ? List.of(message.get().from()) : fault.nodes();
        return nodes.isEmpty()
                ? hitsLinkOf(all, partners, fault)
                : nodes.stream().map(Address::host).anyMatch(all::contains);
    }

    /// Whether a cut separates the judged nodes from each other, or from nodes to which they send.
    boolean areSeparatedBy(FaultReport.Line cut) {
        return hitsLinkOf(judged, receivers, cut);
    }

    private boolean hitsLinkOf(Set<String> nodes, SetMultimap<String, String> links, FaultReport.Line fault) {
        List<ImmutableList<Address>> parts = fault.parts();
        for (int i = 0; i < parts.size(); i++) {
            List<String> here = parts.get(i).stream()
                    .map(Address::host)
                    .filter(nodes::contains)
                    .toList();
            Set<String> needed = new HashSet<>(here.stream().anyMatch(judged::contains) ? judged : ImmutableSet.of());
            here.forEach(node -> needed.addAll(links.get(node)));
            for (int other = 0; other < parts.size(); other++) {
                if (other != i && parts.get(other).stream().map(Address::host).anyMatch(needed::contains)) {
                    return true;
                }
            }
        }
        return parts.isEmpty();
    }

    private Set<String> all() {
        Set<String> reached = new HashSet<>(judged);
        Deque<String> next = new ArrayDeque<>(judged);
        while (!next.isEmpty()) {
            partners.get(next.removeFirst()).stream().filter(reached::add).forEach(next::add);
        }
        return reached;
    }
}
