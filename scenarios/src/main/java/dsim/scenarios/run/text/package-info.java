/// Puts the events, faults, times and verdicts of a run into words.
@NullMarked
package dsim.scenarios.run.text;

import org.jspecify.annotations.NullMarked;
