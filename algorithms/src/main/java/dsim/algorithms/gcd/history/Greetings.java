package dsim.algorithms.gcd.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.gcd.protocol.GcdClient;
import dsim.algorithms.gcd.protocol.GcdObservation.Finished;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdRefused;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GcdObservation.ListReceived;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberAnswered;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberUnreachable;
import dsim.check.Condition;
import dsim.check.Measurement;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Follows the clients of lab 1: their lists of members, and the replies to their greetings.
public final class Greetings implements MessageSink {

    public static final Aggregate<Greetings> OF_RUN = new Aggregate<>(Greetings::new);

    /// A member's greeting, or the reason why none came.
    public record Reply(Address member, String text, boolean isGreeting) {}

    /// The facts that one client has reported since its last start.
    public static final class Client {
        public final String name;
        private final long startNanos;
        private final List<Reply> replies = new ArrayList<>();
        private final Set<Address> awaited = new LinkedHashSet<>();
        private Optional<String> withoutList = Optional.of("the run ends before an answer");
        private OptionalLong tookNanos = OptionalLong.empty();
        private boolean hasCrashed;

        private Client(String name, long startNanos) {
            this.name = name;
            this.startNanos = startNanos;
        }

        private void add(Reply reply) {
            awaited.remove(reply.member());
            replies.add(reply);
        }

        /// A reply for each listed member. The members that are still awaited come last.
        public List<Reply> replies() {
            List<Reply> all = new ArrayList<>(replies);
            String silence = "no answer before " + (hasCrashed ? "the client crashes" : "the end of the run");
            awaited.forEach(member -> all.add(new Reply(member, silence, false)));
            return all;
        }

        public long answers() {
            return replies.stream().filter(Reply::isGreeting).count();
        }

        /// The reason why the client has no list of members.
        public Optional<String> withoutList() {
            return withoutList;
        }

        public OptionalLong tookNanos() {
            return tookNanos;
        }
    }

    private final Set<String> names;
    private final Map<String, Client> clients = new LinkedHashMap<>();

    /// The clients that have not finished their task, each with the reason.
    private final Map<String, String> unfinished = new LinkedHashMap<>();

    private final SortedMap<String, Long> failuresByReason = new TreeMap<>();
    private long failures;
    private long answers;

    private Greetings(SharedAggregates run) {
        run.groups(GcdClient.Config.class).stream()
                .flatMap(group -> group.nodes().stream())
                .forEach(client -> unfinished.put(client.host(), "has no list from the GCD"));
        names = ImmutableSet.copyOf(unfinished.keySet());
    }

    @Override
    public void on(TraceEvent event) {
        String node = event.node().host();
        if (event.kind() == TraceEvent.Kind.START && names.contains(node)) {
            clients.put(node, new Client(node, event.timeNanos()));
        } else if (clients.containsKey(node)) {
            follow(clients.get(node), event);
        }
        if (event.kind() == TraceEvent.Kind.CRASH) {
            unfinished.replace(node, "crashed before it had heard from all members");
        }
    }

    private void follow(Client client, TraceEvent event) {
        if (event.subject() instanceof ListReceived list) {
            client.withoutList = Optional.empty();
            client.awaited.addAll(list.members());
            unfinished.put(client.name, "has not heard from all members");
        } else if (event.subject() instanceof GcdUnreachable none) {
            client.withoutList = Optional.of(none.why());
        } else if (event.subject() instanceof GcdRefused refused) {
            client.withoutList = Optional.of("it answers '" + refused.answer() + "'");
        } else if (event.subject() instanceof MemberAnswered greeted) {
            client.add(new Reply(greeted.member(), greeted.answer(), true));
            answers++;
        } else if (event.subject() instanceof MemberUnreachable silent) {
            client.add(new Reply(silent.member(), silent.why(), false));
            failures++;
            failuresByReason.merge(silent.why(), 1L, Long::sum);
        } else if (event.kind() == TraceEvent.Kind.CRASH && client.tookNanos.isEmpty()) {
            client.hasCrashed = true;
            client.withoutList = client.withoutList.map(_ -> "the client crashes first");
        } else if (event.subject() instanceof Finished) {
            client.tookNanos = OptionalLong.of(event.timeNanos() - client.startNanos);
            if (client.withoutList.isEmpty()) {
                unfinished.remove(client.name);
            }
        }
    }

    /// The clients in the order of their first starts.
    public ImmutableList<Client> clients() {
        return ImmutableList.copyOf(clients.values());
    }

    /// `greetings.failed`: the members that did not answer in time, by reason.
    public Measurement failed() {
        return Measurement.counts(answers + failures, failuresByReason);
    }

    /// `members-greeted`: each client has the list of members, and an answer or a failure for each member.
    public Condition membersGreeted() {
        return Condition.reading(this, _ -> unfinished.isEmpty(), Greetings::explanation, _ -> Optional.empty())
                .judging("answer", () -> answers)
                .advising("Make sure that a member can answer in time");
    }

    private String explanation() {
        return unfinished.entrySet().stream()
                .findFirst()
                .map(client -> client.getKey() + " " + client.getValue())
                .orElse("all listed members were greeted, and " + (answers == 0 ? "none" : answers) + " answered");
    }
}
