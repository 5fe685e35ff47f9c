package dsim.algorithms.gcd.report;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.election.report.BullyReasons;
import dsim.algorithms.election.report.ElectionAppearances;
import dsim.algorithms.gcd.history.ListedMembers;
import dsim.algorithms.gcd.protocol.GcdBully;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Shows an election in the group of a GCD. Members in other programs are named by their identities.
public final class GcdAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private final ElectionAppearances election = new ElectionAppearances();
    private final BullyReasons reasons =
            new BullyReasons(election, GroupMessage.COUNTED, GcdBully.Timer.COORDINATOR_TIMEOUT);

    private final Set<ProcessId> own = new HashSet<>();
    private final Set<ProcessId> known = new HashSet<>();

    /// Also labels each daemon whose name does not say what it is.
    public static Function<TraceEvent, Map<Address, Appearance>> ofDaemons(Collection<Address> daemons) {
        GcdAppearances group = new GcdAppearances();
        return event -> event.kind() == TraceEvent.Kind.START
                        && daemons.contains(event.node())
                        && !event.node().host().startsWith("gcd")
                ? ImmutableMap.of(event.node(), Appearance.of("the GCD"))
                : group.apply(event);
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        ImmutableMap<Address, Appearance> changed = reasons.apply(event);
        if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof GroupMessage.Join join) {
            own.add(join.id());
        }
        return event.kind() == TraceEvent.Kind.DELIVER ? names(event) : changed;
    }

    private ImmutableMap<Address, Appearance> names(TraceEvent event) {
        Object message = event.subject();
        Map<ProcessId, Address> members = ListedMembers.listedIn(message);
        Optional<ProcessId> sender = Optional.empty();
        Map<Address, Appearance> named = new LinkedHashMap<>();
        if (message instanceof GroupMessage.Members) {
            name(event.peer(), "GCD", named);
        } else if (message instanceof GroupMessage.Election request) {
            sender = request.from();
        } else if (message instanceof GroupMessage.Ok answer) {
            sender = answer.from();
        } else if (message instanceof GroupMessage.Coordinator winner) {
            sender = winner.leader();
        } else if (message instanceof GroupMessage.Join join) {
            members = ImmutableMap.of(join.id(), join.listener());
            sender = Optional.of(join.id());
        }
        members.forEach((id, listener) -> {
            if (election.learn(id, listener)) {
                name(listener, id.toString(), named);
                known.add(id);
            }
        });
        if (sender.isPresent()) {
            name(event.peer(), election.nameOf(sender.get()), named);
        } else if (message instanceof GroupMessage.Coordinator) {
            Set<ProcessId> others = Sets.difference(known, own);
            name(event.peer(), others.size() == 1 ? others.iterator().next().toString() : "unnamed sender", named);
        }
        return ImmutableMap.copyOf(named);
    }

    /// Nodes of the run have names without a port.
    private static void name(Address address, String name, Map<Address, Appearance> named) {
        if (address.name().contains(":")) {
            named.put(address, Appearance.of("").name(name));
        }
    }
}
