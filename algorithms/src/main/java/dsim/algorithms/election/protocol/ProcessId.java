package dsim.algorithms.election.protocol;

import dsim.algorithm.Param;
import org.jspecify.annotations.Nullable;

/// The identity of a process: compared by days, then by SU id. A process that is known by a plain number has the SU
/// id 0.
///
/// @param days not negative
/// @param suId not negative
public record ProcessId(
        @Param(value = "days to the next birthday; compared first", min = "0", max = "366")
        long days,

        @Param(value = "SU id; breaks ties", min = "0", max = "9999999")
        long suId)
        implements Comparable<ProcessId> {

    public ProcessId {
        if (days < 0 || suId < 0) {
            throw new IllegalArgumentException("a process id must not be negative: " + days + "/" + suId);
        }
    }

    /// The identity that is a plain number.
    public static ProcessId of(long number) {
        return new ProcessId(number, 0);
    }

    /// Compares by days, then by SU id. [IdOrder] defines which end wins.
    @Override
    public int compareTo(ProcessId other) {
        int byDays = Long.compare(days, other.days);
        return byDays != 0 ? byDays : Long.compare(suId, other.suId);
    }

    @Override
    public boolean equals(
            @Nullable Object other) { // many times as fast as the generated method, before that is optimized
        return other instanceof ProcessId id && days == id.days && suId == id.suId;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(days) * 31 + Long.hashCode(suId);
    }

    @Override
    public String toString() {
        return suId == 0 ? Long.toString(days) : days + "/" + suId;
    }
}
