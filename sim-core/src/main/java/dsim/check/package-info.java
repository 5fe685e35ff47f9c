/// Checks and metrics of runs. They read observations and host events only, so they work on simulated, live and
/// recorded runs.
///
/// A `Condition` says whether something is true now, and an expectation says when it has to be true. The result is a
/// `Verdict`. A check that had no chance to fail is vacuous, and does not pass. `Property` contains ready-made checks,
/// such as agreement.
@NullMarked
package dsim.check;

import org.jspecify.annotations.NullMarked;
