/// Finds the few events of a run that show why a check has failed. It needs no knowledge of the protocol.
///
/// `TrailRecorder` keeps events while the run goes on. After a failure, `StepsToFailure` turns them into possible rows,
/// `Complaint` finds the rows that the check complains about, and the classes of rules propose further rows to a
/// `Ranking`. `Trail` takes as many rows as fit, and `StepText` puts them into words.
@NullMarked
package dsim.scenarios.run.trail;

import org.jspecify.annotations.NullMarked;
