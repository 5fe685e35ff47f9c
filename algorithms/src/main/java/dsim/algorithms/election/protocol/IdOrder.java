package dsim.algorithms.election.protocol;

import java.util.Comparator;

/// The order of process ids, which decides the winner of an election. As a comparator it sorts the winner last; "above"
/// means closer to winning, in either order.
public enum IdOrder implements Comparator<ProcessId> {
    LARGEST,

    SMALLEST;

    @Override
    public int compare(ProcessId one, ProcessId other) {
        return this == LARGEST ? one.compareTo(other) : other.compareTo(one);
    }

    public boolean isAbove(ProcessId one, ProcessId other) {
        return compare(one, other) > 0;
    }
}
