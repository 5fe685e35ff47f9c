package dsim.algorithms.clocks.report;

import dsim.actor.Address;
import dsim.algorithms.clocks.history.ClockHistory;
import dsim.algorithms.clocks.history.Round;
import dsim.algorithms.clocks.history.TrueClocks;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.Table;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Shows the first round of Berkeley's algorithm as an exercise does: in times of day, at the moment when the master
/// reads the clocks.
final class AverageTimeOfDay implements MessageSink {
    private final ClockHistory history;
    private final ClockTerms terms;
    private Optional<FirstRound> first = Optional.empty();

    /// The first round, and the time that its master's clock showed.
    private record FirstRound(Round round, Instant master) {}

    AverageTimeOfDay(ClockHistory history, ClockTerms terms) {
        this.history = history;
        this.terms = terms;
    }

    @Override
    public void on(TraceEvent event) {
        if (first.isEmpty()) {
            first = history.endedRound()
                    .flatMap(round ->
                            history.timeAtFirstReading(round.master()).map(master -> new FirstRound(round, master)));
        }
    }

    /// Empty if no round has ended.
    ///
    /// @param agreeAtEnd whether the running clocks agree at the end
    Optional<Answer> answer(boolean agreeAtEnd) {
        return first.map(
                round -> Emphasis.CONCLUSION.of(conclusion(round, agreeAtEnd)).showing(table(round)));
    }

    private String conclusion(FirstRound firstRound, boolean agreeAtEnd) {
        Round round = firstRound.round();
        Instant averaged = firstRound.master().plus(round.average());
        String average = ClockTerms.timeOfDay(averaged);
        Set<Address> absent = new TreeSet<>(TrueClocks.SCENARIO_ORDER);
        absent.addAll(history.clocks().first().keySet());
        round.differences().forEach(row -> absent.remove(row.clock()));
        if (absent.isEmpty()) {
            return "The master corrects the clocks to the average, " + average + ".";
        }
        String first = "The first round, without " + ClockTables.names(absent) + ", gives the average " + average + ".";
        if (!agreeAtEnd) {
            return first;
        }
        Set<Address> running = history.clocks().running().keySet();
        String meeting = history.timeAtFirstReading(running.iterator().next())
                .map(time -> ClockTerms.isZero(Duration.between(averaged, time)) ? averaged : time)
                .map(time -> "All running clocks finally meet at " + ClockTerms.timeOfDay(time)
                        + ", plus the time that has passed. ")
                .orElse("");
        return meeting + first;
    }

    private Table table(FirstRound firstRound) {
        Round round = firstRound.round();
        return Table.of("", "", round.differences())
                .words("", "clock", row -> row.clock().name())
                .words(
                        "",
                        "shows",
                        row -> ClockTerms.timeOfDay(firstRound.master().plus(row.ahead())))
                .numbers(
                        "",
                        "difference to master",
                        row -> terms.signed(row.ahead().toNanos()))
                .numbers(
                        "",
                        "correction",
                        row -> terms.signed(round.correction(row).toNanos()))
                .build();
    }
}
