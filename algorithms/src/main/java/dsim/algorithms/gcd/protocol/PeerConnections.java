package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;
import dsim.algorithms.gcd.protocol.GroupMessage.Ok;
import dsim.algorithms.gcd.protocol.GroupMessage.Probe;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Carries the messages of [GcdBully] to other members, whatever their dialect. Each request has a connection of its
/// own, and each peer gets the shapes that it uses itself. This is not a codec's job, since it spans connections and
/// opens new ones.
final class PeerConnections {

    private final ProcessId self;
    private final KnownMembers members;
    private final Context<GroupMessage, ?> context;
    private final PeerShapes shapes;

    /// Members with an open request, by address.
    private final Map<Address, ProcessId> asked = new LinkedHashMap<>();

    PeerConnections(ProcessId self, KnownMembers members, MessageFormat format, Context<GroupMessage, ?> context) {
        this.self = self;
        this.members = members;
        this.context = context;
        this.shapes = new PeerShapes(format);
    }

    /// Learns members and shapes from a message on a connection that a peer has opened.
    void onRequest(GroupMessage message) {
        if (message instanceof Election election) {
            members.merge(election.members());
            election.from().filter(members::contains).ifPresent(peer -> shapes.onElection(peer, election));
        } else if (message instanceof Coordinator coordinator) {
            members.merge(coordinator.members());
            coordinator.leader().filter(members::contains).ifPresent(peer -> shapes.onCoordinator(peer, coordinator));
        } else if (message instanceof Ok ok) {
            members.merge(ok.members());
        }
    }

    /// Ends the open request to an address, and returns the member that has answered.
    ProcessId onAnswer(Address from, GroupMessage message) {
        ProcessId peer = Objects.requireNonNull(asked.remove(from));
        context.close(from);
        if (message instanceof Ok ok) {
            members.merge(ok.members());
            shapes.onAnswer(peer);
        }
        return peer;
    }

    /// Returns the member that leaves a request unanswered, if any.
    Optional<ProcessId> onDisconnect(Address peer, DisconnectReason why) {
        ProcessId unanswered = asked.remove(peer);
        if (unanswered == null && why == DisconnectReason.CLOSED) {
            context.close(peer);
        }
        return Optional.ofNullable(unanswered);
    }

    void sendElection(ProcessId to) {
        sendElection(to, shapes.asking(to));
    }

    private void sendElection(ProcessId to, Optional<Asking> shape) {
        ask(to, new Election(Optional.of(self), Optional.of(to), members.all(), shape));
    }

    /// Tries the other shape of the dialect, once, if there is one.
    void retryElection(ProcessId to) {
        shapes.otherAsking(to).ifPresent(shape -> sendElection(to, Optional.of(shape)));
    }

    /// Sends the ELECTION that [asks for the order][Election#isQuestionTo] of the group.
    void sendQuestion(ProcessId to) {
        sendQuestion(to, shapes.asking(to));
    }

    private void sendQuestion(ProcessId to, Optional<Asking> shape) {
        ImmutableMap<ProcessId, Address> listed =
                ImmutableMap.copyOf(Maps.filterKeys(members.all(), id -> !id.equals(to)));
        ask(to, new Election(Optional.of(self), Optional.of(to), listed, shape));
    }

    /// Tries the other shape of the dialect, once, if there is one.
    void retryQuestion(ProcessId to) {
        shapes.otherAsking(to).ifPresent(shape -> sendQuestion(to, Optional.of(shape)));
    }

    boolean mayCallBack(ProcessId peer) {
        return shapes.mayCallBack(peer);
    }

    /// Answers on the same connection, and also at the sender's listener if its dialect expects that.
    void sendOk(Address to, Election election) {
        Ok ok = new Ok(Optional.of(self), members.all(), election.shape().flatMap(asking -> asking.answering));
        context.send(to, ok);
        election.from().map(members.others()::get).ifPresent(listener -> {
            if (election.callsBack() && !asked.containsKey(listener)) {
                context.send(listener, ok);
                context.close(listener);
            }
        });
    }

    /// Announces this member as the leader to all others.
    void sendCoordinator() {
        ImmutableMap<ProcessId, Address> upToSelf = members.upToSelf();
        members.others().forEach((id, address) -> announce(id, address, upToSelf));
    }

    void sendCoordinatorTo(ProcessId member) {
        Optional.ofNullable(members.others().get(member))
                .ifPresent(address -> announce(member, address, members.upToSelf()));
    }

    private void announce(ProcessId to, Address address, ImmutableMap<ProcessId, Address> upToSelf) {
        context.close(address);
        for (Optional<Announcing> shape : shapes.announcing(to)) {
            context.send(address, new Coordinator(Optional.of(self), Optional.of(to), upToSelf, shape));
            context.close(address);
        }
    }

    void sendProbe(ProcessId to) {
        ask(to, new Probe());
    }

    private void ask(ProcessId peer, GroupMessage request) {
        Address address = members.others().get(peer);
        if (address != null) {
            context.close(address);
            asked.put(address, peer);
            context.send(address, request);
        }
    }

    void cancelRequests() {
        asked.keySet().forEach(context::close);
        asked.clear();
    }

    boolean hasRequestTo(Address peer) {
        return asked.containsKey(peer);
    }

    boolean isAsking(ProcessId member) {
        return asked.containsValue(member);
    }

    boolean hasRequests() {
        return !asked.isEmpty();
    }
}
