/// The events of a run. A host sends every event to the [dsim.trace.TraceSink]s: the digest, metrics, checks and logs.
///
/// A sink sees each `TraceEvent` in the order of the run, and cannot change it. The `Digest` is stored in records, so
/// the form of the events is part of the file format.
@NullMarked
package dsim.trace;

import org.jspecify.annotations.NullMarked;
