package dsim.algorithms.clocks.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockAverage;
import dsim.algorithms.clocks.protocol.ClockObservation.BecameMaster;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.GaveWay;
import dsim.check.ReportObserver;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Says which clocks a Berkeley master has left out of an average because of {@code gamma}. */
public final class Outliers implements ReportObserver {

    private static final int NAMES_MAX = 4;

    private final Duration gamma;

    /** For each master, the offsets that it has estimated in its present round. */
    private final Map<Address, Map<Address, Duration>> rounds = new HashMap<>();

    private final Set<String> leftOut = new TreeSet<>();

    public Outliers(Duration gamma) {
        this.gamma = gamma;
    }

    @Override
    public void on(TraceEvent event) {
        Map<Address, Duration> offsets = rounds.get(event.node());
        if (event.subject() instanceof BecameMaster) {
            rounds.put(event.node(), new HashMap<>());
        } else if (event.subject() instanceof GaveWay || event.kind() == TraceEvent.Kind.CRASH) {
            rounds.remove(event.node());
        } else if (offsets != null && event.subject() instanceof Estimated estimate) {
            offsets.put(estimate.server(), estimate.offset());
        } else if (offsets != null && event.subject() instanceof Corrected) {
            offsets.put(event.node(), Duration.ZERO);
            Set<Duration> included = new HashSet<>(ClockAverage.included(offsets.values(), gamma));
            offsets.values().removeAll(included);
            offsets.keySet().forEach(node -> leftOut.add(node.name()));
            offsets.clear();
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        if (leftOut.isEmpty()) {
            return ImmutableList.of();
        }
        String clocks = leftOut.size() > NAMES_MAX ? leftOut.size() + " clocks" : String.join(", ", leftOut);
        return ImmutableList.of(Emphasis.PROBLEM.of("The master leaves " + clocks
                + " out of an average, because it only averages clocks within " + Numbers.seconds(gamma.toNanos() / 1e9)
                + " of each other. To include more clocks, raise the parameter gamma of all nodes."));
    }
}
