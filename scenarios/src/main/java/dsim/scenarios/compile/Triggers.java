package dsim.scenarios.compile;

import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.program.watch.Prints;

/** Finds out before a run whether the event after {@code after:} can happen. */
public final class Triggers {

    private Triggers() {}

    /** Whether a check waits for a printed line after an event that a planned fault causes. */
    public static boolean awaitsLineAfterPlan(ExpectationSpec spec, FaultSchedule faults) {
        if (!(spec instanceof ExpectationSpec.Eventually claim)) {
            return false;
        }
        Object condition = claim.check().definition().condition();
        return condition instanceof Prints
                && faults.entries().stream()
                        .anyMatch(entry -> !entry.isRandom()
                                && mayCause(entry, claim.after().word()));
    }

    public static boolean mayHappen(String word, FaultSchedule faults) {
        return word.equals("start")
                || word.equals("calm")
                || faults.entries().stream().anyMatch(entry -> mayCause(entry, word));
    }

    private static boolean mayCause(FaultSchedule.Entry entry, String word) {
        boolean ends = entry.lasting().isPresent();
        FaultKind kind = entry.fault().kind();
        boolean crashes = kind.takesDown();
        return kind.toString().equals(word)
                || word.equals("crash") && crashes
                || word.equals("heal") && ends
                || word.equals("restart") && ends && crashes
                || word.equals("resume") && ends && kind == FaultKind.PAUSE;
    }
}
