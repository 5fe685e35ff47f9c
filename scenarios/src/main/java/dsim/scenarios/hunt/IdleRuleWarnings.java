package dsim.scenarios.hunt;

import dsim.scenarios.program.StepListener;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.stream.Stream;

/// Keeps the warnings about rules of `watch` from the repetition of a failed seed. The hunt stops a run at its failure,
/// so only the repetition shows that a rule never matches. A wrong rule, as for the release of a lock, may be the cause
/// of the failure.
public final class IdleRuleWarnings implements StepListener {

    private List<String> warnings = List.of();

    /// The warnings that the hunt does not give anyway.
    public Stream<String> notIn(Hunt.Result hunt) {
        return warnings.stream()
                .filter(warning -> hunt.warnings().stream().noneMatch(given -> given.contains(warning)));
    }

    @Override
    public void onIdleRules(List<String> ofRun) {
        warnings = ofRun;
    }

    @Override
    public void on(TraceEvent event) {}

    @Override
    public boolean readsSizes() {
        return false;
    }
}
