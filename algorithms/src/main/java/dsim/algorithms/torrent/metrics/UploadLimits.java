package dsim.algorithms.torrent.metrics;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Streams;
import dsim.algorithm.Deployment;
import dsim.algorithms.torrent.swarm.SwarmConfig;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.Optional;

/** Tells the user if peers limit their uploads to less than their links allow, because a faster link then changes nothing. */
public record UploadLimits(Deployment<SwarmConfig> run) implements ReportObserver {

    @Override
    public void on(TraceEvent event) {}

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return ImmutableSet.of();
    }

    @Override
    public ImmutableList<Section> sections() {
        return Streams.zip(
                        run.groups().stream(),
                        Distribution.ofSwarm(run).parties().stream(),
                        (group, party) -> group.config()
                                .peer()
                                .uploadLimit()
                                .filter(limit -> Double.isFinite(party.up()) && limit < party.up())
                                .map(limit -> party.name()))
                .flatMap(Optional::stream)
                .map(name ->
                        Answer.of("Group " + name + " uses only a part of its uplink. To use all of it, raise nodes."
                                + name + ".params.upload-limit."))
                .collect(ImmutableList.toImmutableList());
    }
}
