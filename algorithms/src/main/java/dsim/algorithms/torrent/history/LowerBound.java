package dsim.algorithms.torrent.history;

import dsim.actor.Address;
import dsim.algorithms.torrent.history.Distribution.Party;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// No node has the file earlier than the bandwidths allow: each bit passes an uplink of the source, the downlink of the
/// node, and for each complete node some uplink. These are the textbook's lower bounds, checked at every completed
/// download.
public final class LowerBound implements Condition, StateSink {

    private final Distribution distribution;
    private final Map<Address, Double> downloadSeconds = new HashMap<>();
    private int completed;
    private boolean isBeaten;
    private Address node = TraceEvent.noNode();
    private String explanation = "no node has the whole file yet";

    public LowerBound(Distribution distribution) {
        this.distribution = distribution;
        for (Party party : distribution.parties()) {
            party.nodes().forEach(each -> downloadSeconds.put(each, distribution.bits() / party.down()));
        }
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Completed && !isBeaten && downloadSeconds.containsKey(event.node())) {
            completed++;
            double seconds = Numbers.inSeconds(event.timeNanos());
            double bound = Math.max(
                    distribution.earliest(completed), Objects.requireNonNull(downloadSeconds.get(event.node())));
            isBeaten = seconds < bound;
            node = event.node();
            explanation = String.format(
                    Locale.ROOT,
                    "%s has the file after %.3f s, and the bandwidth allows download number %d to end after %.3f s at the earliest",
                    node.host(),
                    seconds,
                    completed,
                    bound);
        }
    }

    @Override
    public boolean holds() {
        return !isBeaten;
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(completed, "download"));
    }

    @Override
    public String explanation() {
        return explanation;
    }

    @Override
    public Address node() {
        return node;
    }

    @Override
    public String advice() {
        return "Run until a download has finished";
    }
}
