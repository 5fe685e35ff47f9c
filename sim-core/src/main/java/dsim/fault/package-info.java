/// The faults of a run: the schedule that is fixed before it, and the report of their effects.
///
/// A `FaultSchedule` lists each `Fault` with its start and duration, and a `Target` selects its nodes when it begins.
/// These are only data, which the simulator applies. The `FaultReport` shows whether each fault had an effect.
@NullMarked
package dsim.fault;

import org.jspecify.annotations.NullMarked;
