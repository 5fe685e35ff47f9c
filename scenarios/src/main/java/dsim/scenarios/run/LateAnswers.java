package dsim.scenarios.run;

import com.google.common.collect.ImmutableSet;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.fault.FaultKind;
import dsim.network.DropReason;
import dsim.scenarios.compile.Timeout;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.text.FaultText;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Names the timeouts that expire while a request or its answer is still on its way.
///
/// A _step_ is what an actor does with one input. The requests of a timer are the messages of the step that sets it. An
/// answer is the first message back to the sender, in the step that receives a request or after a timer of that step. A
/// timer is a timeout if it has the length of a [Timeout] parameter.
final class LateAnswers implements TraceSink {

    /// Only the beginning of a long run is examined, which bounds the time and the memory.
    private static final long EVENTS_MAX = 100_000;

    /// A step that asks n nodes, with a timer for each, would cause n² examinations of requests.
    private static final long EXAMINATIONS_MAX = 100_000;

    private static final int NAMED_MAX = 2;
    private static final ImmutableSet<String> CUTTING = Stream.of(FaultKind.values())
            .filter(FaultKind::cuts)
            .map(FaultKind::toString)
            .collect(ImmutableSet.toImmutableSet());

    private static final class Sent {
        final String from;
        final String to;

        @Nullable
        Sent answer;

        boolean isOnItsWay = true;
        boolean isLost;

        Sent(String from, String to) {
            this.from = from;
            this.to = to;
        }
    }

    private record Wait(
            long sinceNanos, List<Sent> requests, @Nullable Sent received) {}

    /// A timeout has expired while `travelling`, which is the request or an answer to it, was on its way.
    private record Expiry(Timeout timeout, Sent request, Sent travelling) {

        String sentence() {
            return "After "
                    + FaultText.time(timeout.length()) + ", " + request.from
                    + " stops waiting, although "
                    + (travelling.equals(request) ? "its message to " : "the answer of ") + request.to
                    + " is still on its way (that timeout is " + timeout.path() + ").";
        }
    }

    private final Map<String, List<Timeout>> timeouts = new HashMap<>();
    private final Map<Long, Sent> travelling = new HashMap<>();
    private final Map<String, Map<Object, Wait>> waits = new HashMap<>();
    private final Map<String, Long> runningSince = new HashMap<>();
    private final List<Expiry> expiries = new ArrayList<>();
    private List<Sent> sentInStep = new ArrayList<>();
    private @Nullable Sent receivedInStep;

    /// TCP holds messages back during a cut and long after it, which is not the fault of a timeout.
    private boolean hasBeenCut;

    private long examinations;

    LateAnswers(Scenario scenario) {
        for (Group group : scenario.groups()) {
            if (!group.runsPrograms() && group.size() < EVENTS_MAX) {
                List<Timeout> own = Timeout.of(group);
                group.addresses().forEach(node -> timeouts.put(node.host(), own));
            }
        }
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.index() > EVENTS_MAX || timeouts.isEmpty()) {
            return;
        }
        String node = event.node().host();
        switch (event.kind()) {
            case START -> {
                runningSince.put(node, event.timeNanos());
                beginStep(null);
            }
            case RESUME -> runningSince.put(node, event.timeNanos());
            case CRASH, PAUSE -> runningSince.remove(node);
            case ACTION, DISCONNECT -> beginStep(null);
            case DELIVER -> beginStep(endJourney(event));
            case DROP -> onLostWithConnection(event);
            case SEND -> onSend(event.message(), new Sent(node, event.peer().host()));
            case TIMER_SET ->
                waitsOf(node).put(event.subject(), new Wait(event.timeNanos(), sentInStep, receivedInStep));
            case TIMER_CANCEL -> waitsOf(node).remove(event.subject());
            case TIMER -> onTimer(node, event);

            case FAULT -> hasBeenCut |= CUTTING.contains(event.faultKind());
            default -> {}
        }
    }

    /// A longer timeout would not have saved a lost message, unless it was lost because its connection was closed.
    @Override
    public void onLostWithConnection(TraceEvent drop) {
        Sent message = endJourney(drop);
        if (message != null) {
            message.isLost = !drop.reason().equals(DropReason.CLOSED.toString());
        }
    }

    private @Nullable Sent endJourney(TraceEvent event) {
        Sent message = travelling.remove(event.message());
        if (message != null) {
            message.isOnItsWay = false;
        }
        return message;
    }

    private void beginStep(@Nullable Sent received) {
        sentInStep = new ArrayList<>();
        receivedInStep = received;
    }

    private void onSend(long id, Sent message) {
        travelling.put(id, message);
        sentInStep.add(message);
        if (receivedInStep != null && receivedInStep.answer == null && receivedInStep.from.equals(message.to)) {
            receivedInStep.answer = message;
        }
    }

    private void onTimer(String node, TraceEvent event) {
        Wait wait = waitsOf(node).remove(event.subject());
        beginStep(wait == null ? null : wait.received());
        List<Timeout> parameters = timeouts.get(node);
        if (parameters == null || hasBeenCut || examinations > EXAMINATIONS_MAX) {
            return;
        }
        if (wait == null) {
            onConnected(waitsOf(node));
            return;
        }
        examinations += wait.requests().size();
        long nanos = event.timeNanos() - wait.sinceNanos();
        for (Sent request : wait.requests()) {
            Sent late = request.isOnItsWay ? request : request.answer;
            if (late != null
                    && late.isOnItsWay
                    && runningSince.getOrDefault(request.to, Long.MAX_VALUE) <= wait.sinceNanos()) {
                parameters.stream()
                        .filter(each -> each.lasts(nanos))
                        .forEach(timeout -> expiries.add(new Expiry(timeout, request, late)));
            }
        }
    }

    /// A timer that was never set announces an open connection. The timers without requests have waited for the
    /// messages of this step.
    private void onConnected(Map<Object, Wait> ofNode) {
        examinations += ofNode.size();
        for (Map.Entry<Object, Wait> timer : ofNode.entrySet()) {
            Wait wait = timer.getValue();
            if (wait.requests().isEmpty()) {
                timer.setValue(new Wait(wait.sinceNanos(), sentInStep, wait.received()));
            }
        }
    }

    /// The waits of a node, by their timers.
    private Map<Object, Wait> waitsOf(String node) {
        return waits.computeIfAbsent(node, _ -> new HashMap<>());
    }

    /// A sentence about the first such expiry of each timeout.
    Answer answer() {
        Set<Timeout> named = new HashSet<>();
        return Emphasis.OBSTACLE.of(expiries.stream()
                .filter(expiry -> !expiry.travelling().isLost && named.add(expiry.timeout()))
                .limit(NAMED_MAX)
                .map(Expiry::sentence)
                .toArray(String[]::new));
    }
}
