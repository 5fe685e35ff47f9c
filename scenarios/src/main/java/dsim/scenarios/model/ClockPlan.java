package dsim.scenarios.model;

import dsim.algorithm.Range;
import java.time.Duration;
import java.util.Optional;

/// The clock errors of a group. Each node draws its own values from the seed.
///
/// @param offset the offset from true time at the start; positive if the clock is ahead
/// @param driftPpb the drift in parts per billion, above -1e9 and at most 1e9; positive if the clock is fast
/// @param noise the maximum random error of a reading, in either direction; not negative
/// @param year the years from which the seed draws the true time at the start, once for all nodes; empty: 1 January
///     2000
public record ClockPlan(
        Range<Duration> offset, Range<Long> driftPpb, Range<Duration> noise, Optional<Range<Integer>> year) {}
