package dsim.algorithms.chord.history;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Deployment;
import dsim.algorithms.chord.protocol.ChordConfig;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;

/// The mean path length (Stoica et al. 2003), for runs whose lookups all met a complete ring with hashed identifiers.
public final class ChordTheory implements StateSink {
    /// The formula is asymptotic: the ring must be so many times as large as a successor list, the identifier space as
    /// the ring.
    private static final int MUCH_LARGER = 4;

    private static final int MEMBERS_MIN = 32;

    private final Deployment<ChordConfig> run;
    private boolean hasLookups;
    private boolean hasChanged;
    private boolean isDisturbed;

    public ChordTheory(Deployment<ChordConfig> run) {
        this.run = run;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof LookedUp lookup) {
            hasLookups = true;
            isDisturbed |= hasChanged || lookup.timeouts() > 0 || lookup.owner().isEmpty();
        } else if (event.subject() instanceof Left || event.kind() == TraceEvent.Kind.CRASH) {
            hasChanged = true;
        }
    }

    public ImmutableList<String> statements() {
        ChordConfig config = run.config();
        double members = (double) run.nodes().size() * config.virtual();
        int successors = config.isClassroom() ? 1 : config.successors();
        boolean applies = hasLookups
                && !isDisturbed
                && run.groups().stream().allMatch(group -> isLike(group.config(), config))
                && members >= Math.max(MEMBERS_MIN, MUCH_LARGER * successors)
                && StrictMath.pow(2, config.format().space().bits()) >= MUCH_LARGER * members;
        if (!applies) {
            return ImmutableList.of();
        }
        return ImmutableList.of("in the mean over random rings and keys, a lookup asks about "
                + (config.isClassroom() ? "½ · log2 N + 1 = " : "½ · log2 N − ½ · log2 r + 1 = ")
                + Numbers.fixed(StrictMath.log(members / successors) / StrictMath.log(2) / 2 + 1, 2)
                + " members, the owner counted");
    }

    /// Classroom nodes have no virtual members.
    private static boolean isLike(ChordConfig group, ChordConfig first) {
        return group.begin() == ChordConfig.Beginning.COMPLETE
                && group.placement().ids().isEmpty()
                && group.successors() == first.successors()
                && group.virtual() == (group.isClassroom() ? 1 : first.virtual());
    }
}
