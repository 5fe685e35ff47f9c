package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Param;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdObservation.Evicted;
import dsim.algorithms.gcd.protocol.GcdObservation.ListSent;
import dsim.algorithms.gcd.protocol.GcdObservation.Registered;
import dsim.algorithms.gcd.protocol.GcdObservation.RequestRefused;
import dsim.algorithms.gcd.protocol.GroupMessage.Addresses;
import dsim.algorithms.gcd.protocol.GroupMessage.InvalidRequest;
import dsim.algorithms.gcd.protocol.GroupMessage.Join;
import dsim.algorithms.gcd.protocol.GroupMessage.ListRequest;
import dsim.algorithms.gcd.protocol.GroupMessage.Members;
import dsim.algorithms.gcd.protocol.GroupMessage.Reply;
import dsim.algorithms.pickle.PythonText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// A Group Coordinator Daemon: registers members and answers with the list of all members, live or dead. A student is a
/// member once, and so is a listener address: a new registration replaces the former one. Members never leave.
///
/// Source: the published daemons of CPSC 5520, fall 2019 to fall 2025. Their texts, the order of their checks and their
/// limits are kept. Departures: many connections at once; a request may come in pieces; an identity may be a list; a
/// student who moves to another address no longer owns the former one; at most {@value #ROOM} members.
public final class GcdServer implements Actor<GroupMessage, Void> {

    static final int ROOM = 1000;

    /// Listed members get identities from here on, which win against most others.
    public static final ProcessId FIRST_LISTED = new ProcessId(365, 9_000_001);

    /// The lowest student number that a GCD accepts.
    public static final long FIRST_SU_ID = 1_000_000;

    public record Config(
            @Param(value = "the course's lab whose requests the daemon answers", byDefault = "both")
            Lab lab,

            @Param(value = "hosts on which members may listen", byDefault = "any")
            Hosts hosts,

            @Param("initial members; in lab 2 with the identities 365/9000001, 365/9000002, ...")
            Optional<ImmutableList<Address>> listed,

            MessageFormat format) {

        public enum Lab {
            /// A bare verb, answered by a list of addresses.
            ONE("1"),
            /// A verb with an identity and an address, answered by a dict of members.
            TWO("2"),
            /// A text as in lab 1, everything else as in lab 2.
            BOTH("both");

            private final String word;

            Lab(String word) {
                this.word = word;
            }

            @Override
            public String toString() {
                return word;
            }
        }

        public enum Hosts {
            /// Only the daemon's own host, as in the published daemons.
            LOCAL,
            ANY
        }
    }

    private final Config config;
    private final Context<GroupMessage, Void> context;
    private final Map<ProcessId, Address> members = new LinkedHashMap<>();

    public GcdServer(Config config, Context<GroupMessage, Void> context) {
        this.config = config;
        this.context = context;
    }

    @Override
    public void onStart() {
        for (Address address : config.listed().orElse(ImmutableList.of())) {
            members.put(new ProcessId(FIRST_LISTED.days(), FIRST_LISTED.suId() + members.size()), address);
        }
    }

    @Override
    public void onMessage(Address from, GroupMessage message) {
        if (message instanceof Join join) {
            answer(from, join(join));
        } else if (message instanceof ListRequest) {
            context.emit(new ListSent(from, members.size()));
            answer(from, new Addresses(ImmutableList.copyOf(members.values())));
        } else if (message instanceof InvalidRequest invalid) {
            context.emit(
                    new RequestRefused(PythonText.line(invalid.answer().text().strip())));
            answer(from, invalid.answer());
        }
    }

    private void answer(Address from, GroupMessage answer) {
        context.send(from, answer);
        context.close(from);
    }

    private GroupMessage join(Join join) {
        ImmutableList<ProcessId> former = members.entrySet().stream()
                .filter(each -> !each.getKey().equals(join.id()))
                .filter(each -> each.getKey().suId() == join.id().suId()
                        || each.getValue().equals(join.listener()))
                .map(Map.Entry::getKey)
                .collect(ImmutableList.toImmutableList());
        if (members.size() - former.size() >= ROOM && !members.containsKey(join.id())) {
            context.emit(new RequestRefused("Group is full"));
            return new Reply("Group is full", true);
        }
        former.forEach(id -> {
            members.remove(id);
            context.emit(new Evicted(id));
        });
        members.put(join.id(), join.listener());
        context.emit(new Registered(join.id(), join.listener(), members.size()));
        return new Members(ImmutableMap.copyOf(members));
    }
}
