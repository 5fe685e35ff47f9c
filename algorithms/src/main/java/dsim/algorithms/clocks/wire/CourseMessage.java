package dsim.algorithms.clocks.wire;

import java.time.Instant;

/// Messages between the Berkeley programs of a course. Slaves connect to the master.
public sealed interface CourseMessage {

    /// A slave has connected and waits to be asked: second dialect.
    record Connected() implements CourseMessage {}

    /// The master asks how far a slave is ahead of this time: second dialect.
    record AskOffset(Instant masterClock) implements CourseMessage {}

    /// The answer in whole seconds: second dialect.
    record OffsetReport(long seconds) implements CourseMessage {}

    /// The correction in seconds that the master sends to a slave: second dialect.
    record AddSeconds(long seconds) implements CourseMessage {}

    /// The time on a slave's clock, which the slave sends without being asked in the first dialect.
    record ClockReport(Instant clock) implements CourseMessage {}

    /// The time that the master sends to a slave: first dialect.
    record SetTo(Instant time) implements CourseMessage {}
}
