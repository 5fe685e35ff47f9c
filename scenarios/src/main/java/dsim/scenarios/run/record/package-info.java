/**
 * Writes the record of a simulated run, and compares a record with its replay.
 *
 * <p>Start reading at {@code RunRecord}, which is the content of {@code run.json}. {@code RecordFolder} and
 * {@code EventFile} write the files. {@code Replay} and {@code LogComparison} find the first difference of a replay.
 */
@NullMarked
package dsim.scenarios.run.record;

import org.jspecify.annotations.NullMarked;
