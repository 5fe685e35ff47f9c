package dsim.algorithms.clocks.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.clocks.history.ClockText;
import dsim.algorithms.clocks.history.CourseRounds;
import dsim.algorithms.clocks.history.CourseRounds.Attendance;
import dsim.algorithms.clocks.history.Round;
import dsim.algorithms.clocks.history.Round.Difference;
import dsim.document.Numbers;
import dsim.document.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;

/// Shows how the lab's master has computed its largest round.
///
/// @param withSign writes a difference that is given in nanoseconds
public record BerkeleyWorking(CourseRounds rounds, LongFunction<String> withSign) {
    public BerkeleyWorking(CourseRounds rounds) {
        this(rounds, ClockText::signed);
    }

    public boolean hasRound() {
        return rounds.largest().isPresent();
    }

    /// A row for each clock of the round, the master's first.
    public Table.Columns<Difference> columns() {
        List<Difference> rows = rounds.largest().map(Round::differences).orElse(ImmutableList.of());
        Function<Difference, Duration> correction =
                row -> rounds.largest().orElseThrow().correction(row);
        return Table.of("round", hasRound() ? "One round of the master" : "", rows)
                .words("clock", "clock", row -> row.clock().name())
                .numbers("difference", "", row -> ClockTables.seconds(row.ahead()))
                .numbers("correction", "", row -> ClockTables.seconds(correction.apply(row)))
                .numbers("", "difference to master", row -> signed(row.ahead()))
                .numbers("", "correction", row -> signed(correction.apply(row)));
    }

    /// The [#columns], and how far each clock has really moved. A slave sets its clock to a time that has aged on its
    /// way, so it does not move by the textbook's correction.
    ///
    /// @param fixed the nodes that never change their clocks
    Table.Columns<Difference> columnsWithMoves(Set<Address> fixed) {
        Function<Difference, Optional<Duration>> move =
                row -> rounds.applied(row.clock()).map(by -> fixed.contains(row.clock()) ? Duration.ZERO : by);
        return columns()
                .numbers("moved", "", row -> move.apply(row).map(ClockTables::seconds))
                .numbers(
                        "", "moved by", row -> move.apply(row).map(this::signed).orElse("–"));
    }

    public Optional<String> averageInWords() {
        String earlier =
                rounds.followsSmallerRound() ? " An earlier round with fewer slaves had already moved the clocks." : "";
        return rounds.largest()
                .map(round -> "In the round at " + Numbers.seconds(Numbers.inSeconds(round.atNanos()))
                        + ", the average of the "
                        + round.differences().size() + " differences is " + signed(round.average())
                        + ". Each correction is this average minus the clock's difference." + earlier);
    }

    /// Counts the rounds, and names the slave that has missed the most.
    Optional<String> attendanceInWords() {
        return rounds.attendance().map(BerkeleyWorking::inWords);
    }

    private static String inWords(Attendance attendance) {
        int count = attendance.rounds();
        List<Map.Entry<Address, Integer>> absent = attendance.bySlave().entrySet().stream()
                .filter(slave -> slave.getValue() < count)
                .sorted(Map.Entry.comparingByValue())
                .toList();
        String held = "The master completes " + Numbers.counted(count, "round")
                + (count == 1 ? "" : ", the last at " + Numbers.seconds(Numbers.inSeconds(attendance.lastNanos())));
        if (absent.isEmpty()) {
            return held + ".";
        }
        return held + ", but " + (count - absent.getFirst().getValue()) + " of them without "
                + absent.getFirst().getKey().name()
                + (absent.size() == 1 ? "." : " (" + absent.size() + " slaves miss a round).");
    }

    private String signed(Duration duration) {
        return withSign.apply(duration.toNanos());
    }
}
