package dsim.scenarios.cli.live;

import com.google.common.base.Ascii;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Notices programs that speak another dialect or protocol, which would otherwise look like silent ones. */
final class Misunderstandings implements TraceSink {

    private static final int SHOWN_MAX = 240;
    private static final int REPORTS_MAX = 1000;

    private final Set<String> nodes;
    private final Optional<String> dialects;
    private final Consumer<String> report;
    private final Set<String> reported = new HashSet<>();
    private Optional<String> unreadable = Optional.empty();
    private Optional<String> hungUp = Optional.empty();
    private boolean hasUnderstood;

    /**
     * Follows a run.
     *
     * @param nodes the names of its nodes
     * @param dialects the option that selects a dialect, with its values, if the command has one
     * @param report gets one sentence for each program that a node turns away
     */
    Misunderstandings(Set<String> nodes, Optional<String> dialects, Consumer<String> report) {
        this.nodes = nodes;
        this.dialects = dialects;
        this.report = report;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER) {
            hasUnderstood = true;
        } else if (event.subject() == DisconnectReason.CLOSED || event.subject() == DisconnectReason.RESET) {
            hungUp = Optional.of(event.peer().host());
        } else if (isUnreadable(event)) {
            String sender = event.node().host();
            unreadable = Optional.of(sender);
            if (reported.size() < REPORTS_MAX && reported.add(sender)) {
                report.accept(event.peer().host() + " turns away " + sender + ", which sends no message of this "
                        + (dialects.isPresent() ? "--dialect: " : "protocol: ")
                        + Ascii.truncate(event.subject().toString(), SHOWN_MAX, "..."));
            }
        }
    }

    private boolean isUnreadable(TraceEvent event) {
        return event.kind() == TraceEvent.Kind.DROP
                && !nodes.contains(event.node().host())
                && (event.reason().equals(DropReason.MALFORMED.toString())
                        || event.reason().equals(DropReason.OVERSIZE.toString()));
    }

    /**
     * The failure of a run, with its likely cause if no node has understood anything.
     *
     * @param incomplete a peer whose answer never became a message
     */
    String explained(String failure, Optional<Address> incomplete) {
        if (hasUnderstood) {
            return failure;
        }
        return unreadable
                .or(() -> incomplete.map(Address::toString))
                .map(peer -> peer + " answers in another "
                        + dialects.map(option -> "dialect or protocol: try another " + option)
                                .orElse("protocol"))
                .or(() -> hungUp.flatMap(peer -> dialects.map(
                        option -> peer + " hangs up, as programs of another dialect do: try another " + option)))
                .map(cause -> failure + (failure.endsWith("?") ? " " : ". ") + cause)
                .orElse(failure);
    }
}
