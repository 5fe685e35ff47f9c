package dsim.algorithms.pricefeed.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.pricefeed.protocol.FeedConfig;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Published;
import dsim.algorithms.pricefeed.protocol.FeedObservation.ScriptFinished;
import dsim.check.ReportObserver;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.Set;

/// Says so if a run ends before the feed's script does, because the remaining quotes were then never searched.
public final class UnfinishedScript implements ReportObserver, StateSink {

    private final Deployment<FeedConfig> run;
    private final Set<Address> begun = new HashSet<>();
    private final Set<Address> finished = new HashSet<>();

    public UnfinishedScript(Deployment<FeedConfig> run) {
        this.run = run;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Published) {
            begun.add(event.node());
        } else if (event.subject() instanceof ScriptFinished) {
            finished.add(event.node());
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        return run.groups().stream()
                .filter(group -> group.nodes().stream().anyMatch(Sets.difference(begun, finished)::contains))
                .flatMap(group -> group.config().script().stream())
                .map(script -> Emphasis.PROBLEM.of("The run is too short for the feed's whole script, which takes "
                        + Numbers.seconds(Numbers.inSeconds(script.length().toNanos())) + "."))
                .collect(ImmutableList.toImmutableList());
    }
}
