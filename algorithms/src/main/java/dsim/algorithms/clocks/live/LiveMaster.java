package dsim.algorithms.clocks.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.clocks.history.CourseRounds;
import dsim.algorithms.clocks.protocol.ClockObservation;
import dsim.algorithms.clocks.protocol.CourseMaster;
import dsim.algorithms.clocks.report.BerkeleyWorking;
import dsim.algorithms.clocks.report.ClockTables;
import dsim.algorithms.clocks.wire.CourseFormat;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Section;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Reports how far the slaves of `serve berkeley` were from the master's clock, and how the master has computed their
/// corrections.
public final class LiveMaster implements AdvisingObserver {

    private static final int SLAVES_MAX = 1000;

    private record Offsets(Duration first, Duration last) {}

    private final Map<Address, Offsets> slaves = new LinkedHashMap<>();
    private Duration allCorrections = Duration.ZERO;
    private final CorrectionChart chart = new CorrectionChart();
    private final CourseMaster.Config config;
    private final BerkeleyWorking round = new BerkeleyWorking(new CourseRounds());

    private final boolean isZoneAssumed;

    public LiveMaster(CourseMaster.Config config, LiveClock.CourseOptions options) {
        this.config = config;
        this.isZoneAssumed = options.zone().isEmpty();
    }

    @Override
    public Optional<String> doubt() {
        return slaves.values().stream()
                .filter(_ -> isZoneAssumed)
                .flatMap(offsets ->
                        ZoneSuspicion.of(offsets.first(), config.format().zone()).stream())
                .findFirst();
    }

    /// A slave that has to be asked is silent for up to one round. The second round leaves time for its answer.
    @Override
    public Duration longestRound() {
        return config.format().dialect() == CourseFormat.Dialect.ASK
                ? config.every().multipliedBy(2)
                : Duration.ZERO;
    }

    @Override
    public void on(TraceEvent event) {
        round.rounds().follow(event);
        if (event.subject() instanceof ClockObservation.Corrected corrected) {
            allCorrections = allCorrections.plus(corrected.by());
            chart.add(event.timeNanos(), allCorrections);
        } else if (event.subject() instanceof ClockObservation.OffsetSeen seen
                && (slaves.size() < SLAVES_MAX || slaves.containsKey(seen.node()))) {
            slaves.merge(
                    seen.node(),
                    new Offsets(seen.offset(), seen.offset()),
                    (earlier, now) -> new Offsets(earlier.first(), now.last()));
        }
    }

    @Override
    public Optional<Peers> peers() {
        return Optional.of(new Peers(ImmutableSet.copyOf(slaves.keySet()), Optional.empty()));
    }

    @Override
    public ImmutableList<Section> sections() {
        if (slaves.isEmpty()) {
            return ImmutableList.of(Answer.of("No slave has reported its clock."));
        }
        Table table = Table.of("slaves", "How far each slave is ahead of the master", slaves.entrySet())
                .words("slave", "slave", Map.Entry::getKey)
                .with(
                        Column.numbers("first", "first report", "s"),
                        slave -> ClockTables.seconds(slave.getValue().first()))
                .with(
                        Column.numbers("last", "last report", "s"),
                        slave -> ClockTables.seconds(slave.getValue().last()))
                .build();
        if (doubt().isPresent()) {
            return ImmutableList.of(table, Answer.of().showing(ClockTables.firstRows(table)));
        }
        Table working = round.columns().build();
        Table shown = ClockTables.firstRows(round.hasRound() ? working : table);
        String result = "The master would set its own clock " + LiveClock.shift(allCorrections)
                + "; the machine's clock is unchanged.";
        Answer answer = Answer.of(round.averageInWords().orElse(""), result).showing(shown);
        return round.hasRound()
                ? ImmutableList.of(table, working, chart.chart(result), answer)
                : ImmutableList.of(table, working, answer);
    }
}
