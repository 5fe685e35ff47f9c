package dsim.algorithms.bitcoin.history;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Connecting;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerFailed;
import dsim.algorithms.bitcoin.protocol.client.Failure;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.check.Measurement;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The blocks that clients fetch: whether every started client has fetched its block, how long it took, and which peers
/// failed.
public final class Fetches implements Condition, StateSink {
    private final Map<Address, Long> startedAt = new LinkedHashMap<>();
    private final Set<Address> served = new HashSet<>();
    private final SortedMap<Failure, Long> failures = new TreeMap<>();
    private long longestNanos;

    /// What has last happened to each client, the latest news last.
    private final Map<Address, String> news = new LinkedHashMap<>();

    @Override
    public void on(TraceEvent event) {
        Address client = event.node();
        if (event.subject() instanceof Connecting && !served.contains(client)) {
            startedAt.putIfAbsent(client, event.timeNanos());
            note(client, "has not fetched its block yet");
        } else if (event.subject() instanceof Fetched fetched) {
            if (served.add(client)) { // after a restart, the client fetches its block again
                longestNanos = Math.max(longestNanos, event.timeNanos() - startedAt.getOrDefault(client, 0L));
            }
            note(
                    client,
                    "has block " + fetched.height() + " from " + fetched.peer().host());
        } else if (event.subject() instanceof PeerFailed failed) {
            failures.merge(failed.failure(), 1L, Long::sum);
            note(client, "got no block from " + failed.peer().host() + ": " + Failure.withoutGuess(failed.sentence()));
        } else if (event.kind() == TraceEvent.Kind.CRASH && startedAt.containsKey(client) && !served.contains(client)) {
            note(client, "crashed before it had its block");
        }
    }

    private void note(Address client, String predicate) {
        news.remove(client);
        news.put(client, client.host() + " " + predicate);
    }

    @Override
    public boolean holds() {
        return !served.isEmpty() && served.containsAll(startedAt.keySet());
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(startedAt.size(), "client"));
    }

    @Override
    public String explanation() {
        Map<Address, String> relevant = holds() ? news : Maps.filterKeys(news, client -> !served.contains(client));
        return relevant.values().stream().reduce("no client has started", (_, later) -> later);
    }

    /// The longest time from a client's start until it first has its block, in seconds.
    public Measurement duration() {
        return served.isEmpty()
                ? Measurement.NONE
                : Measurement.of(served.size(), Numbers.inSeconds(longestNanos))
                        .without(Sets.difference(startedAt.keySet(), served));
    }

    /// Says how long the clients have needed, and how many attempts have failed.
    public String inWords() {
        return successesInWords() + failuresInWords() + ".";
    }

    private String successesInWords() {
        OptionalDouble seconds = duration().value();
        if (seconds.isEmpty()) {
            return "No client gets its block";
        }
        int clients = served.size();
        return (clients == 1 ? "A client gets its block after " : clients + " clients get their blocks within ")
                + Numbers.seconds(seconds.getAsDouble());
    }

    private String failuresInWords() {
        long failed = (long) failures().value().orElse(0);
        if (failed == 0) {
            return "";
        }
        return "; " + Numbers.counted(failed, "attempt") + (failed == 1 ? " fails (" : " fail (")
                + String.join(", ", failures().parts().keySet()) + ")";
    }

    /// The number of peers that did not deliver the block, by reason.
    public Measurement failures() {
        Map<String, Long> byReason = new LinkedHashMap<>();
        failures.forEach((failure, count) -> byReason.put(failure.word(), count));
        return Measurement.counts(1, byReason);
    }
}
