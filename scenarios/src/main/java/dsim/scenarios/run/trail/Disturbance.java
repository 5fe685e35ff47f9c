package dsim.scenarios.run.trail;

import dsim.fault.FaultReport;

/** Something that has disturbed a run, and that a rerun can leave out. */
public sealed interface Disturbance {

    /** A fault, with its effect in the run. A message that the network has lost by chance is the fault {@code lose}. */
    record OfFault(FaultReport.Line line) implements Disturbance {}

    /** The losses or the duplicates of the network as a whole. */
    enum Noise implements Disturbance {
        LOSS,
        DUPLICATE
    }
}
