/// Writes the record of a simulated run, and compares a record with its replay.
///
/// Start reading at `RunRecord`, which is the content of `run.json`. `RecordFolder` and `EventFile` write the files.
/// `Replay` and `LogComparison` find the first difference of a replay.
@NullMarked
package dsim.scenarios.run.record;

import org.jspecify.annotations.NullMarked;
