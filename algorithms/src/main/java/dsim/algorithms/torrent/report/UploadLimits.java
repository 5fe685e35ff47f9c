package dsim.algorithms.torrent.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Deployment;
import dsim.algorithm.advice.PassiveObserver;
import dsim.algorithms.torrent.history.Distribution;
import dsim.algorithms.torrent.protocol.SwarmConfig;
import dsim.document.Answer;
import dsim.document.Section;
import java.util.Optional;

/// Tells the user if peers limit their uploads to less than their links allow, because a faster link then changes
/// nothing.
public record UploadLimits(Deployment<SwarmConfig> run) implements PassiveObserver {

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList.Builder<Section> notes = ImmutableList.builder();
        ImmutableList<Distribution.Party> parties =
                Distribution.ofSwarm(run.groups()).parties();
        for (int i = 0; i < parties.size(); i++) {
            Distribution.Party party = parties.get(i);
            Optional<Long> limit = run.groups().get(i).config().peer().uploadLimit();
            if (limit.isPresent() && Double.isFinite(party.up()) && limit.get() < party.up()) {
                notes.add(Answer.of(
                        "Group " + party.name() + " uses only a part of its uplink. To use all of it, raise nodes."
                                + party.name() + ".params.upload-limit."));
            } else if (limit.isPresent() && Double.isInfinite(party.up())) {
                notes.add(Answer.of("Group " + party.name() + " still keeps to its upload-limit."));
            }
        }
        return notes.build();
    }
}
