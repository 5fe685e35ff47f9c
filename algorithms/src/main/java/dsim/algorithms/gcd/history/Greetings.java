package dsim.algorithms.gcd.history;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.gcd.protocol.GcdObservation.Finished;
import dsim.algorithms.gcd.protocol.GcdObservation.ListReceived;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberAnswered;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The condition {@code members-greeted}: each client has the list of members, and an answer or a failure for each member. */
public final class Greetings implements Condition {
    private final ImmutableSet<Address> clients;

    /** For each client that has not finished its task, what it lacks. */
    private final Map<Address, String> open = new LinkedHashMap<>();

    private final Set<Address> listed = new HashSet<>();
    private long answers;

    public Greetings(List<Address> clients) {
        this.clients = ImmutableSet.copyOf(clients);
        clients.forEach(client -> open.put(client, "has no list from the GCD"));
    }

    @Override
    public void on(TraceEvent event) {
        Address client = event.node();
        if (!clients.contains(client)) {
            return;
        }
        if (event.subject() instanceof ListReceived) {
            listed.add(client);
            open.put(client, "has not heard from all members");
        } else if (event.subject() instanceof MemberAnswered) {
            answers++;
        } else if (event.subject() instanceof Finished && listed.remove(client)) {
            open.remove(client);
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            listed.remove(client);
            open.replace(client, "crashed before it had heard from all members");
        }
    }

    @Override
    public boolean holds() {
        return open.isEmpty();
    }

    @Override
    public String explanation() {
        return open.entrySet().stream()
                .findFirst()
                .map(client -> client.getKey().host() + " " + client.getValue())
                .orElse("all listed members were greeted, and " + (answers == 0 ? "none" : answers) + " answered");
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(answers, "answer"));
    }

    @Override
    public String advice() {
        return "Make sure that a member can answer in time";
    }
}
