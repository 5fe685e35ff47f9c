package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ProcessId;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Remembers how the higher members have reacted to a [GcdBully]. Some programs announce a leader without naming it,
/// and these reactions show whom they mean.
final class SignsOfLife {
    private final ProcessId self;
    private final KnownMembers members;

    /// Higher members that refused the connection in this election.
    private final Set<ProcessId> disconnected = new LinkedHashSet<>();

    /// Higher members that have answered in this election.
    private final Set<ProcessId> answered = new LinkedHashSet<>();

    /// Leaders that have not answered their last probe.
    private final Set<ProcessId> silent = new LinkedHashSet<>();

    SignsOfLife(ProcessId self, KnownMembers members) {
        this.self = self;
        this.members = members;
    }

    void onElectionStarted() {
        disconnected.clear();
        answered.clear();
    }

    void onLeaderFailed() {
        answered.clear();
    }

    void onOk(ProcessId member) {
        answered.add(member);
    }

    void onRefused(ProcessId member) {
        disconnected.add(member);
    }

    void onProbeAnswered(ProcessId member) {
        silent.remove(member);
    }

    /// Notes an unanswered probe, and returns whether the leader was not known to be silent before.
    boolean markSilent(ProcessId leader) {
        return silent.add(leader);
    }

    boolean haveAllHigherRefused() {
        return disconnected.containsAll(members.above());
    }

    /// The members that have not reacted, and may have returned since.
    Stream<ProcessId> missing() {
        return Sets.union(silent, disconnected).stream().filter(members::contains);
    }

    /// The leader of an announcement without a name: the highest listed member that answers probes, or has answered the
    /// election.
    Optional<ProcessId> likelyLeader(ImmutableMap<ProcessId, Address> listed, boolean isElecting, EndedMembers ended) {
        ImmutableList<ProcessId> candidates = (listed.isEmpty() ? members.others() : listed)
                .keySet().stream()
                        .filter(id -> members.order().isAbove(id, self) && !(isElecting && disconnected.contains(id)))
                        .filter(id -> !ended.contains(id))
                        .sorted(members.order())
                        .collect(ImmutableList.toImmutableList());
        return Streams.findLast(candidates.stream().filter(id -> !silent.contains(id) || answered.contains(id)))
                .or(() -> Streams.findLast(candidates.stream()));
    }
}
