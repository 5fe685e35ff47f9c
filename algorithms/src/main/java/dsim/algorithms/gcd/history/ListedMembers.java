package dsim.algorithms.gcd.history;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.algorithms.gcd.protocol.KnownMembers;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Collects the members that the received messages of a run list.
public final class ListedMembers implements MessageSink {

    private final Map<ProcessId, Address> members = new LinkedHashMap<>();

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER) {
            listedIn(event.subject()).forEach((id, address) -> {
                if (members.size() < KnownMembers.MAX_MEMBERS || members.containsKey(id)) {
                    members.put(id, address);
                }
            });
        }
    }

    public static ImmutableMap<ProcessId, Address> listedIn(Object message) {
        if (message instanceof GroupMessage.Members list) {
            return list.members();
        } else if (message instanceof GroupMessage.Election election) {
            return election.members();
        } else if (message instanceof GroupMessage.Ok ok) {
            return ok.members();
        }
        return message instanceof GroupMessage.Coordinator coordinator ? coordinator.members() : ImmutableMap.of();
    }

    public ImmutableSet<Address> addresses() {
        return ImmutableSet.copyOf(members.values());
    }

    public boolean has(Predicate<ProcessId> test) {
        return members.keySet().stream().anyMatch(test);
    }

    public ImmutableSet<ProcessId> identities() {
        return ImmutableSet.copyOf(members.keySet());
    }

    public Optional<Address> addressOf(ProcessId id) {
        return Optional.ofNullable(members.get(id));
    }
}
