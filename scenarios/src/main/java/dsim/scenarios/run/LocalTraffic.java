package dsim.scenarios.run;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.fault.FaultKind;
import dsim.network.DropReason;
import dsim.network.Link;
import dsim.scenarios.model.Scenario;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Optional;

/// Notices that all messages of a run stay within their nodes, where neither the network nor its faults reach them.
final class LocalTraffic implements TraceSink {

    private static final ImmutableSet<TraceEvent.Kind> KINDS =
            Sets.immutableEnumSet(TraceEvent.Kind.DELIVER, TraceEvent.Kind.DROP);

    private Optional<Address> local = Optional.empty();
    private boolean hasUsedLink;

    @Override
    public void on(TraceEvent event) {
        if (event.message() == 0 || !KINDS.contains(event.kind())) {
            return;
        } else if (event.node().equals(event.peer())) {
            local = Optional.of(event.node());
        } else if (!event.reason().equals(DropReason.NO_SUCH_NODE.toString())) {
            hasUsedLink = true;
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    boolean hasUsedLink() {
        return hasUsedLink;
    }

    boolean hasLocalMessage() {
        return local.isPresent();
    }

    Optional<String> warning(Scenario scenario) {
        if (hasUsedLink || !describesLinks(scenario)) {
            return Optional.empty();
        }
        return local.map(
                node -> "the settings of 'network' and the faults of links affected no message, since all traffic"
                        + " stayed within a node, such as " + node.host()
                        + ". Start each participant as a node of its own, with "
                        + "a command line of its own");
    }

    private static boolean describesLinks(Scenario scenario) {
        return !scenario.network().base().equals(Link.lan())
                || !scenario.network().rules().isEmpty()
                || !scenario.faults().entries().stream()
                        .allMatch(entry -> entry.fault().kind().scope() == FaultKind.Scope.NODES);
    }
}
