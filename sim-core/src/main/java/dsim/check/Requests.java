package dsim.check;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.ClientRequest.Outcome;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// The client requests of a run, both from its workload and from nodes that are clients.
public final class Requests implements TraceSink {

    static final String NO_ANSWER = "no answer";

    private static final ImmutableSet<Kind> KINDS =
            Sets.immutableEnumSet(Kind.ACTION, Kind.DROP, Kind.OBSERVATION, Kind.START, Kind.CRASH);

    private record Delivery(Address node, Object message) {}

    private final Map<Address, RequestTracker> trackers = new HashMap<>();
    private final List<ClientRequest> all = new ArrayList<>();
    private final Map<Delivery, Deque<ClientRequest>> planned = new HashMap<>();
    private final Multiset<Outcome> outcomes = HashMultiset.create();
    private Optional<ClientRequest> latest = Optional.empty();
    private long latestAtNanos;

    // ---- before the run

    /// Follows the requests of these nodes.
    public void track(List<Address> nodes, RequestTracker tracker) {
        nodes.forEach(node -> trackers.put(node, tracker));
    }

    /// Adds a request of the workload. Equal ones must be added in the order of their times.
    public void plan(Duration at, Address node, Object message) {
        planned.computeIfAbsent(new Delivery(node, message), _ -> new ArrayDeque<>())
                .add(add(at.toNanos(), node, message));
    }

    private ClientRequest add(long atNanos, Address node, Object message) {
        ClientRequest request = new ClientRequest(atNanos, node, message);
        all.add(request);
        outcomes.add(request.outcome());
        return request;
    }

    // ---- events

    @Override
    public ImmutableSet<Kind> kinds() {
        return trackers.isEmpty() ? ImmutableSet.of() : KINDS;
    }

    @Override
    public void on(TraceEvent event) {
        RequestTracker tracker = trackers.get(event.node());
        if (event.isRefusedAction()) {
            take(event.peer(), event.subject()).ifPresent(request -> refuse(request, "the node is down"));
        } else if (tracker != null && event.kind() == Kind.ACTION) {
            latest = take(event.node(), event.subject());
            latestAtNanos = event.timeNanos();
            latest.ifPresent(request -> {
                leaveUnanswered(request, NO_ANSWER);
                tracker.onRequest(request, this);
            });
        } else if (tracker != null && STATE_CHANGES.contains(event.kind())) {
            tracker.on(event, this);
        }
    }

    /// Forgets the requests that were planned for a later time, because they were never sent.
    @Override
    public void onEndOfRun(long endNanos) {
        all.stream()
                .filter(request -> request.atNanos() > endNanos)
                .forEach(request -> outcomes.remove(request.outcome()));
        all.removeIf(request -> request.atNanos() > endNanos);
    }

    private Optional<ClientRequest> take(Address node, Object message) {
        return Optional.ofNullable(planned.get(new Delivery(node, message))).map(Deque::poll);
    }

    // ---- for trackers

    /// The request that the node of an event has received at the same instant, if any.
    public Optional<ClientRequest> causeOf(TraceEvent event) {
        return latest.filter(
                request -> latestAtNanos == event.timeNanos() && request.node().equals(event.node()));
    }

    /// Adds a request that the node of an event makes by itself.
    public ClientRequest begin(TraceEvent event, String description) {
        ClientRequest request = add(event.timeNanos(), event.node(), description);
        leaveUnanswered(request, NO_ANSWER);
        return request;
    }

    public void complete(ClientRequest request) {
        set(request, Outcome.DONE, "");
    }

    public void refuse(ClientRequest request, String reason) {
        set(request, Outcome.REFUSED, reason);
    }

    public void leaveUnanswered(ClientRequest request, String reason) {
        set(request, Outcome.UNANSWERED, reason);
    }

    private void set(ClientRequest request, Outcome outcome, String reason) {
        outcomes.remove(request.outcome());
        outcomes.add(outcome);
        request.set(outcome, reason);
    }

    // ---- results

    /// The number of requests with an outcome; nothing in a run without requests.
    public Measurement count(Outcome outcome) {
        return all.isEmpty() ? Measurement.NONE : Measurement.of(all.size(), outcomes.count(outcome));
    }

    /// The requests that are not done, the earliest first.
    public ImmutableList<ClientRequest> notDone() {
        return all.stream()
                .filter(request -> request.outcome() != Outcome.DONE)
                .sorted(Comparator.comparingLong(ClientRequest::atNanos))
                .collect(ImmutableList.toImmutableList());
    }

    /// True once there are requests and all are done, including those that are planned for later in the run.
    public Condition allDone() {
        return Condition.reading(
                        this,
                        _ -> !all.isEmpty() && outcomes.count(Outcome.DONE) == all.size(),
                        Requests::explanation,
                        _ -> notDone().stream().findFirst().map(ClientRequest::node))
                .judging("request", all::size);
    }

    private String explanation() {
        return summary()
                + notDone().stream()
                        .findFirst()
                        .map(first -> "; a request at " + first.node().host() + " is " + first.outcome() + " ("
                                + first.reason() + ")")
                        .orElse("");
    }

    /// Returns the counts of the outcomes as text, such as `2 done, 0 refused, 1 unanswered`.
    public String summary() {
        return all.isEmpty() ? "no client has made a request" : summary(outcomes::count);
    }

    /// Returns the text of [#summary()] for given counts, such as the sums of many runs.
    public static String summary(ToLongFunction<Outcome> count) {
        return Arrays.stream(Outcome.values())
                .map(outcome -> Numbers.grouped(count.applyAsLong(outcome)) + " " + outcome)
                .collect(Collectors.joining(", "));
    }
}
