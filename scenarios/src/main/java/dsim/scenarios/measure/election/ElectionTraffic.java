package dsim.scenarios.measure.election;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.fault.FaultKind;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Follows the election messages of a run: which messages are on their way, and between which nodes they travel.
///
/// A message that has not arrived also counts as on its way while its timeout runs, since a ring then passes it to the
/// next node. The timeout is the timer that a handler sets after sending a single message. A timer after a broadcast is
/// no timeout: the winner of Bully does not wait for the dead leader to receive its announcement.
final class ElectionTraffic implements TraceSink {

    /// The receiver is the name of a node, because the ports in the events of one message may differ.
    private record Message(long id, String receiver) {}

    private record Timeout(Address node, Object timer) {}

    /// The messages that the running handler has sent since it last set a timer.
    private final List<Message> justSent = new ArrayList<>();

    /// The messages that have not arrived, by their running timeouts.
    private final Map<Timeout, Message> awaited = new HashMap<>();

    private final Map<Message, Timeout> timeouts = new HashMap<>();
    private final Multiset<Message> underWay = LinkedHashMultiset.create();
    private final SetMultimap<String, String> receivers = LinkedHashMultimap.create();

    /// The nodes that are paused or have no power. A message to these nodes may neither arrive nor fail.
    private final Set<String> silent = new HashSet<>();

    /// The nodes that have received an election message.
    private final Set<String> reached = new HashSet<>();

    /// The nodes that have sent an election message before they received one.
    private final Set<String> starters = new HashSet<>();

    void onElectionMessage(TraceEvent send) {
        if (!reached.contains(send.node().host())) {
            starters.add(send.node().host());
        }
        Message message = new Message(send.message(), send.peer().host());
        underWay.add(message);
        justSent.add(message);
        receivers.put(send.node().host(), send.peer().host());
    }

    @Override
    public void on(TraceEvent event) {
        followTimeouts(event);
        switch (event.kind()) {
            case DUPLICATE -> {
                Message original = new Message(event.message(), event.peer().host());
                if (underWay.contains(original)) {
                    underWay.add(original);
                }
            }
            case DELIVER -> {
                if (underWay.remove(new Message(event.message(), event.node().host()))) {
                    reached.add(event.node().host());
                }
            }
            case DROP ->
                underWay.remove(new Message(event.message(), event.peer().host()));
            case PAUSE -> silent.add(event.node().host());
            case CRASH -> {
                if (event.subject() == FaultKind.POWER_LOSS) {
                    silent.add(event.node().host());
                }
            }
            case START, RESUME -> silent.remove(event.node().host());
            default -> {}
        }
    }

    private void followTimeouts(TraceEvent event) {
        switch (event.kind()) {
            case TIMER_SET -> {
                Timeout timeout = new Timeout(event.node(), event.subject());
                end(timeout);
                if (justSent.size() == 1) {
                    awaited.put(timeout, justSent.getFirst());
                    timeouts.put(justSent.getFirst(), timeout);
                }
                justSent.clear();
            }
            case TIMER_CANCEL -> end(new Timeout(event.node(), event.subject()));
            case TIMER -> {
                end(new Timeout(event.node(), event.subject()));
                justSent.clear();
            }
            case DELIVER -> {
                Message message = new Message(event.message(), event.node().host());
                awaited.remove(timeouts.remove(message), message);
                justSent.clear();
            }
            case CRASH, PAUSE ->
                awaited.keySet().removeIf(timeout -> timeout.node().equals(event.node()));
            case START, ACTION, DISCONNECT, STORAGE -> justSent.clear();
            default -> {}
        }
    }

    private void end(Timeout timeout) {
        timeouts.remove(awaited.remove(timeout));
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        on(drop);
    }

    boolean hasMessageUnderWay() {
        return !awaited.isEmpty()
                || !underWay.elementSet().stream().allMatch(message -> silent.contains(message.receiver()));
    }

    void forgetRoutes() {
        receivers.clear();
        reached.clear();
        starters.clear();
    }

    Optional<String> onlyStarter() {
        return starters.size() == 1 ? starters.stream().findFirst() : Optional.empty();
    }

    /// Whether each live node has sent to one or two other live nodes, and no node to all of them, as Bully's winner
    /// does.
    boolean formsRing(Set<Address> nodes) {
        Set<String> live = ImmutableSet.copyOf(Iterables.transform(nodes, Address::host));
        return !live.isEmpty()
                && live.stream()
                        .mapToInt(node ->
                                Sets.intersection(receivers.get(node), live).size())
                        .allMatch(neighbours -> neighbours > 0 && neighbours < Math.min(3, live.size() - 1));
    }
}
