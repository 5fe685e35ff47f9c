package dsim.algorithms.election.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.document.Numbers;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Explains Bully, with or without a GCD: a node gives way to a stronger node that it hears from, and wins if it gets
/// no OK.
public final class BullyReasons extends ElectionReasons {

    /// One node's attempt to lead. It lasts from the start of its election until it gives way.
    private static final class Attempt {
        /// The result of each ELECTION so far, by the name of its receiver.
        final Map<String, String> results = new HashMap<>();

        Optional<Address> answerer = Optional.empty();
    }

    private final ImmutableMap<Class<?>, String> words;
    private final Object coordinatorTimeout;
    private final Map<String, Attempt> attempts = new HashMap<>();

    /// Observes a run from its start.
    ///
    /// @param words the messages of an election, each with its word in [ElectionCost]
    /// @param coordinatorTimeout the timer that a node sets when it has accepted an OK
    public BullyReasons(ElectionAppearances picture, ImmutableMap<Class<?>, String> words, Object coordinatorTimeout) {
        super(picture);
        this.words = words;
        this.coordinatorTimeout = coordinatorTimeout;
    }

    @Override
    protected Optional<Reason> follow(TraceEvent event, Joined member) {
        String node = event.node().name();
        Object subject = event.subject();
        if (subject instanceof ElectionStarted || subject instanceof ElectionRestarted) {
            attempts.put(node, new Attempt());
        } else if (subject instanceof Joined) {
            attempts.remove(node);
        } else if (words.containsKey(subject.getClass())) {
            followMessage(event);
        } else if (subject instanceof BecameLeader) {
            return Optional.ofNullable(attempts.get(node)).map(attempt -> win(member, attempt));
        } else if (event.kind() == Kind.TIMER_SET && subject.equals(coordinatorTimeout)) {
            return Optional.ofNullable(attempts.remove(node)).flatMap(attempt -> afterOk(member, attempt));
        } else if (subject instanceof AcceptedLeader accepted && attempts.remove(node) != null) {
            return Optional.of(forLeader(member, accepted.leader()));
        }
        return Optional.empty();
    }

    private void followMessage(TraceEvent event) {
        String word = words.get(event.subject().getClass());
        boolean isElection = ElectionCost.ELECTION.equals(word);
        boolean isOk = ElectionCost.OK.equals(word);
        String node = event.node().name();
        String peer = event.peer().name();
        // A node closes the connections of its previous attempt, so such a drop says nothing about this attempt.
        boolean isLost = event.kind() == Kind.DROP && !event.reason().equals(DropReason.CLOSED.toString());
        Attempt own = attempts.get(node);
        if (isElection && event.kind() == Kind.SEND && own != null) {
            own.results.put(peer, "no OK so far");
        } else if (isElection && isLost) {
            note(node, peer, "the ELECTION was lost");
        } else if (isOk && isLost) {
            note(peer, node, "its OK was lost");
        } else if (isOk && event.kind() == Kind.DELIVER && own != null) {
            own.answerer = Optional.of(event.peer());
            note(node, peer, "OK");
        }
    }

    private void note(String asker, String asked, String result) {
        Optional.ofNullable(attempts.get(asker)).ifPresent(attempt -> attempt.results.replace(asked, result));
    }

    private Reason win(Joined member, Attempt attempt) {
        String stronger = " with a " + stronger(member) + " id";
        String because = attempt.results.isEmpty()
                ? "it knows no member" + stronger
                : "it has asked " + Numbers.counted(attempt.results.size(), "member") + stronger + ", and got no OK";
        return withResults(member, attempt, member.self(), because);
    }

    /// Returns no reason if the sender of the OK is unknown, as it can be in a live run.
    private Optional<Reason> afterOk(Joined member, Attempt attempt) {
        Optional<String> sender = attempt.answerer.map(Address::name);
        String because = "an OK has come from a member with a " + stronger(member) + " id";
        return picture.addresses().entrySet().stream()
                .filter(each -> sender.equals(Optional.of(each.getValue().name())))
                .filter(each -> member.order().isAbove(each.getKey(), member.self()))
                .findFirst()
                .map(answerer -> withResults(member, attempt, answerer.getKey(), because));
    }

    private Reason withResults(Joined member, Attempt attempt, ProcessId stronger, String because) {
        Map<ProcessId, Address> addresses = picture.addresses();
        // In a live run, an event may name a receiver differently than the list of members does.
        List<String> names = addresses.values().stream().map(Address::name).toList();
        String withoutResult = names.containsAll(attempt.results.keySet()) ? "not asked" : "";
        Map<ProcessId, String> evidence = new HashMap<>();
        addresses.forEach(
                (id, address) -> evidence.put(id, attempt.results.getOrDefault(address.name(), withoutResult)));
        evidence.remove(member.self());
        return new Reason(
                stronger, because, "answer to " + picture.nameOf(member.self()), id -> evidence.getOrDefault(id, ""));
    }

    private Reason forLeader(Joined member, ProcessId leader) {
        String name = picture.nameOf(member.self());
        String because = name + " has heard of a coordinator with a " + stronger(member) + " id";
        return new Reason(leader, because, "for " + name, id -> id.equals(leader) ? "coordinator" : "");
    }

    private static String stronger(Joined member) {
        return member.order() == IdOrder.LARGEST ? "larger" : "smaller";
    }
}
