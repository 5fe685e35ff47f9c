package dsim.check;

/// A kind of evidence that checks, metrics and studies rest on, and that a [Doubt] may concern. A subject declares its
/// own kinds in an enum.
public interface Basis {

    /// Whether missing evidence of this kind can only raise the numbers that rest on it, as with a count.
    default boolean onlyAdds() {
        return false;
    }

    /// The kinds that belong to no single subject.
    enum Common implements Basis {
        /// The ends of the lines that a program prints.
        LINE_ENDS,
        /// The run as a whole. Every check rests on it, and so does the verdict of a run without checks.
        WHOLE_RUN
    }

    /// The timing of the events in a period of the run.
    record Period(long fromNanos, long toNanos) implements Basis {

        public boolean overlaps(Period other) {
            return fromNanos < other.toNanos && other.fromNanos < toNanos;
        }
    }
}
