package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;
import dsim.algorithm.LiveModeDefinition;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.LiveRequest;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.codec.Transport;
import dsim.live.control.Contacts;
import dsim.live.control.Conversation;
import dsim.live.control.Conversation.Stage;
import dsim.scenarios.cli.option.ModeOptions;
import dsim.scenarios.live.PeerWatch;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.Group;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects the warnings that a live command would print if it ran one node of a simulation. The command's own observer
/// and the watchers of all live commands see only that node's events. The state of the sockets is derived from the
/// simulated messages.
final class SimulatedTerminal implements TraceSink {

    final List<String> warnings = new ArrayList<>();
    final LiveObserver observer;

    private final Address self;
    private final boolean usesTcp;
    private final VirtualHost host = new VirtualHost();
    private final ImmutableList<TraceSink> listeners;
    private final Map<Address, Conversation> conversations = new LinkedHashMap<>();
    private final Set<Address> reached = new LinkedHashSet<>();
    private final Map<Address, DisconnectReason> failed = new LinkedHashMap<>();
    private boolean hasAccepted;

    /// Runs the first node of a group.
    SimulatedTerminal(Group group) {
        self = group.addresses().getFirst();
        usesTcp = group.program().transport().kind() != Transport.Kind.DATAGRAM;
        observer = observer(group.program());
        AdvisingObserver adviser = observer instanceof AdvisingObserver own ? own : _ -> {};
        ImmutableMap<String, Address> nodes = ImmutableMap.of(self.host(), Address.of("127.0.0.1", self.port()));
        Misunderstandings protocols = new Misunderstandings(host, nodes, Alternatives.NONE, warnings::add);
        protocols.watch(() -> observer.failure().isPresent(), adviser.longestRound());
        PeerWatch peers = new PeerWatch(adviser, host, nodes);
        peers.printTo((sentence, _) -> warnings.add(sentence));
        listeners = ImmutableList.of(observer, protocols, peers);
    }

    private static <C extends Record> LiveObserver observer(ConfiguredAlgorithm<C, ?, ?> program) {
        return observer(program.config(), program.algorithm().liveModes().getFirst());
    }

    private static <C extends Record, O extends Record> LiveObserver observer(
            C config, LiveModeDefinition<C, ?, O> mode) {
        // The options of some commands need the address of the GCD, though only for their error messages.
        Tree gcd = new Tree.Leaf(SourceRange.beginningOf(Source.commandLine("gcd")), "127.0.0.1:23600", true);
        return mode.observer(
                new LiveRequest<>(config, ModeOptions.record(mode.options(), ImmutableMap.of("gcd", gcd)), () -> 0));
    }

    @Override
    public void on(TraceEvent event) {
        if (observer.isDone()) {
            return;
        }
        host.advanceTo(event.timeNanos());
        if (usesTcp) {
            followConnections(event);
        }
        if (isOwn(event.node())) {
            Address peer = Address.of(event.peer().toString(), event.peer().port());
            TraceEvent live = new TraceEvent()
                    .set(
                            event.kind(),
                            event.timeNanos(),
                            event.node(),
                            peer,
                            event.subject(),
                            event.message(),
                            0,
                            event.reason());
            listeners.forEach(listener -> listener.on(live));
        }
    }

    private boolean isOwn(Address address) {
        return address.host().equals(self.host());
    }

    private void followConnections(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER && isOwn(event.node())) {
            hasAccepted |= !reached.contains(event.peer());
            conversations.put(event.peer(), conversation(event.peer(), Stage.HEARD));
        } else if (event.kind() == TraceEvent.Kind.DELIVER && isOwn(event.peer())) {
            reached.add(event.node());
            conversations.putIfAbsent(event.node(), conversation(event.node(), Stage.ACCEPTED));
        } else if (isOwn(event.node())
                && event.kind() == TraceEvent.Kind.DROP
                && event.reason().equals("refused")) {
            failed.put(event.peer(), DisconnectReason.REFUSED);
        } else {
            return;
        }
        host.contacts =
                new Contacts(ImmutableSet.copyOf(reached), ImmutableMap.copyOf(failed), ImmutableMap.of(), hasAccepted);
        host.conversations = ImmutableList.copyOf(conversations.values());
    }

    private Conversation conversation(Address peer, Stage stage) {
        return new Conversation(peer, stage, ByteString.empty(), host.nanos(), false);
    }
}
