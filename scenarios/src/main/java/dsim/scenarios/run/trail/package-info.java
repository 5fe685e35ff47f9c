/**
 * Finds the few events of a run that show why a check has failed. It needs no knowledge of the protocol.
 *
 * <p>{@code TrailRecorder} keeps events while the run goes on. After a failure, {@code StepsToFailure} turns them into
 * possible rows, {@code Complaint} finds the rows that the check complains about, and the classes of rules propose
 * further rows to a {@code Ranking}. {@code Trail} takes as many rows as fit, and {@code StepText} puts them into
 * words.
 */
@NullMarked
package dsim.scenarios.run.trail;

import org.jspecify.annotations.NullMarked;
