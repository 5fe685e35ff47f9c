package dsim.algorithms.arbitrage.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.arbitrage.history.Sightings;
import dsim.algorithms.arbitrage.history.Sightings.Outcome;
import dsim.algorithms.arbitrage.history.Sightings.Sighting;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says how much later detectors saw the cycles of a simulated exchange, and which cycles had already ended by then.
record Delays(Sightings history) {

    /// With more cycles, the short answer only counts them: the first few would not be typical.
    private static final int SHOWN_MAX = 6;

    /// How late the prices of a simulated exchange arrived, such as `150 ms`; empty if none has.
    Optional<String> ofPrices() {
        LongSummaryStatistics priceAgeNanos = history.priceAgeNanos();
        return priceAgeNanos.getCount() == 0 ? Optional.empty() : Optional.of(range(priceAgeNanos));
    }

    ImmutableList<Section> sections() {
        List<Sighting> all = history.all();
        if (all.isEmpty()) {
            return ImmutableList.of();
        }
        LongSummaryStatistics delays = Sightings.delaysOf(all);
        long unreceived = all.stream().filter(Sighting::isUnderWay).count();
        Answer answer = Answer.of(
                "Of " + Numbers.counted(all.size(), "chance") + " to profit, the "
                        + (history.detectors() == 1 ? "detector" : "detectors") + " saw " + count(all, Outcome.IN_TIME)
                        + " in time, " + count(all, Outcome.TOO_LATE) + " after the cycle had ended, and "
                        + count(all, Outcome.MISSED) + " not at all."
                        + (delays.getCount() == 0 ? "" : " The line delayed the reports by " + range(delays) + "."),
                unreceived == 0
                        ? ""
                        : "The run ended before the prices of " + Numbers.counted(unreceived, "missed chance")
                                + " had arrived. To wait for them, set a later end with --until.",
                all.size() > SHOWN_MAX ? "Add --details to see all cycles." : "");
        return ImmutableList.of(table(all), all.size() > SHOWN_MAX ? answer : answer.showing(table(all)));
    }

    private static String range(LongSummaryStatistics nanos) {
        return Stream.of(nanos.getMin(), nanos.getMax())
                .map(each -> Numbers.seconds(Numbers.inSeconds(each)))
                .distinct()
                .collect(Collectors.joining(" to "));
    }

    private static String count(List<Sighting> all, Outcome outcome) {
        return Numbers.grouped(
                all.stream().filter(each -> each.outcome() == outcome).count());
    }

    private Table table(List<Sighting> sightings) {
        Table.Columns<Sighting> table =
                Table.of("sightings", "The cycles on the exchange, and when they were seen", sightings);
        if (history.detectors() > 1) {
            table.words("detector", "detector", each -> each.detector().host());
        }
        return table.words("cycle", "cycle", each -> each.window().route())
                .with(
                        Column.numbers("began", "began", "s"),
                        each -> new Value.Time(each.window().fromNanos()))
                .with(
                        Column.numbers("lasted", "lasted", "s"),
                        each -> each.window()
                                .toNanos()
                                .map(to -> new Value.Time(to - each.window().fromNanos())))
                .with(
                        Column.numbers("delay", "delay", "s"),
                        each -> each.delayNanos().map(Value.Time::new))
                .words("outcome", "", each -> each.outcome().inJson)
                .words("", "outcome", each -> each.outcome().shown)
                .build();
    }
}
