package dsim.algorithms.clocks.report;

import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.document.Value;
import dsim.document.WordList;
import java.time.Duration;
import java.util.Collection;

/// Helps to build the tables of simulated and of live runs.
public final class ClockTables {
    /// A short answer lists at most this many clocks.
    static final int CLOCKS_MAX = 6;

    private ClockTables() {}

    public static Value seconds(Duration duration) {
        return new Value.Quantity(Numbers.inSeconds(duration.toNanos()), 6, "s");
    }

    static String names(Collection<Address> clocks) {
        return WordList.of(clocks.stream().map(Address::host).toList(), CLOCKS_MAX);
    }

    /// The rows of a table of clocks that fit into a short answer.
    public static Table firstRows(Table table) {
        int count = table.rows().size();
        return count <= CLOCKS_MAX
                ? table
                : new Table(
                        "",
                        "The first " + CLOCKS_MAX + " of " + Numbers.counted(count, "clock"),
                        table.columns(),
                        1,
                        table.rows().subList(0, CLOCKS_MAX));
    }
}
