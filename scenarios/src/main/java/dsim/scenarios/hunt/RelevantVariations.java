package dsim.scenarios.hunt;

import dsim.scenarios.program.StepListener;
import dsim.scenarios.program.Variation;
import dsim.trace.TraceEvent;
import java.util.EnumSet;
import java.util.Set;

/// Collects the variations that could have changed any of the runs that it follows.
public final class RelevantVariations implements StepListener {

    private final Set<Variation> variations = EnumSet.noneOf(Variation.class);

    public boolean contains(Variation variation) {
        return variations.contains(variation);
    }

    @Override
    public void onRelevant(Set<Variation> relevant) {
        variations.addAll(relevant);
    }

    @Override
    public void on(TraceEvent event) {}

    @Override
    public boolean readsSizes() {
        return false;
    }
}
