/**
 * Records of runs: reading, replaying and checking them.
 *
 * <p>{@code RecordedRun} opens a record, {@code Verification} replays it, and {@code Submissions} compares the records of a class
 * with an assigned scenario. A record may come from a stranger, so its programs run only with {@code ProgramConsent}.
 *
 * <p>Internal: may change in any release.
 */
@NullMarked
package dsim.scenarios.cli.record;

import org.jspecify.annotations.NullMarked;
