package dsim.algorithms.clocks.protocol;

/// How a node corrects its clock.
public enum Adjustment {

    /// At once. The clock may jump backwards.
    STEP,
    /// The clock runs up to 10 % fast or slow until the correction is complete. The clock never jumps.
    SLEW,
    /// The clock stays as it is, and the correction is only reported.
    NONE
}
