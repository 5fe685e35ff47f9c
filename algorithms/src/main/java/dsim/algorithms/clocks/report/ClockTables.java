package dsim.algorithms.clocks.report;

import dsim.actor.Address;
import dsim.algorithms.clocks.history.ClockText;
import dsim.algorithms.clocks.history.Estimates.Exchange;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.document.Value;
import java.time.Duration;
import java.util.Map;

/** Helps to build the tables of simulated and of live runs. */
public final class ClockTables {
    /** A short answer lists at most this many clocks. */
    static final int CLOCKS_MAX = 6;

    private ClockTables() {}

    public static Value seconds(Duration duration) {
        return new Value.Quantity(duration.toNanos() / 1e9, 6, "s");
    }

    /** The rows of a table of clocks that fit into a short answer. */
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

    /** Shows how Cristian's clients have computed a correction. The caller adds what it knows about the error. */
    static Table.Columns<Map.Entry<Address, Exchange>> estimates(Map<Address, Exchange> used) {
        String title = used.isEmpty() ? "" : "The estimates with the shortest round trip";
        return Table.of("estimates", title, used.entrySet())
                .words("clock", "clock", row -> row.getKey().host())
                .words(
                        "serverTime",
                        "server's time T",
                        row -> ClockText.timeOfDay(row.getValue().estimate().serverClock()))
                .numbers(
                        "roundTrip",
                        "",
                        row -> seconds(row.getValue().estimate().roundTrip()))
                .numbers("", "round trip", row -> ClockText.span(row.getValue().tripNanos()))
                .numbers("", "RTT/2", row -> ClockText.span(row.getValue().tripNanos() / 2))
                .words(
                        "estimate",
                        "T + RTT/2",
                        row -> ClockText.timeOfDay(row.getValue().result()));
    }
}
