package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import com.google.common.primitives.ImmutableLongArray;
import dsim.fault.FaultSchedule;
import dsim.random.Rng;
import dsim.random.StreamKey;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/// Moves the random faults of half of the seeds to instants at which messages travel. Faults at uniform times seldom
/// meet a commit that takes a few milliseconds. The instants come from a run with the same seed and without random
/// faults, which is the same up to the first of them. A storm has so many faults that it is not aimed.
public final class AimedFaults {

    private static final long MICRO = 1_000;

    private AimedFaults() {}

    /// The scenario with its random faults listed and aimed; itself if it has none, or if its seed does not aim.
    ///
    /// @param listeners may stop the run
    public static Scenario of(Scenario scenario, TraceSink... listeners) {
        return at(scenario, times(scenario, listeners));
    }

    /// When each random fault begins, in nanoseconds; empty if the seed does not aim. This takes a run.
    static ImmutableLongArray times(Scenario scenario, TraceSink... listeners) {
        Rng rng = new Rng(StreamKey.of(scenario.seed(), "aim"));
        if (scenario.chaos().isEmpty() || scenario.hasStorm() || rng.chance(0.5)) {
            return ImmutableLongArray.of();
        }
        Chaos chaos = scenario.chaos().get();
        Collection<NavigableSet<Long>> instants =
                instantsByType(scenario.withDrawnFaults().withFaults(scenario.faults()), listeners);
        return ImmutableLongArray.copyOf(
                chaos.draw(scenario.seed()).entries().stream().mapToLong(fault -> aimed(fault, chaos, instants, rng)));
    }

    /// The scenario with its random faults listed at these [times][#times].
    static Scenario at(Scenario scenario, ImmutableLongArray times) {
        if (times.isEmpty()) {
            return scenario;
        }
        ImmutableList<FaultSchedule.Entry> aimed = Streams.mapWithIndex(
                        scenario.withDrawnFaults().faults().entries().stream()
                                .skip(scenario.faults().entries().size()),
                        (fault, i) ->
                                Objects.requireNonNull(fault).with(Duration.ofNanos(times.get((int) i)), fault.fault()))
                .sorted(Comparator.comparing(FaultSchedule.Entry::at))
                .collect(ImmutableList.toImmutableList());
        return scenario.withDrawnFaults().withFaults(scenario.faults().and(new FaultSchedule(aimed)));
    }

    /// The first microsecond after each sending and each arrival.
    private static Collection<NavigableSet<Long>> instantsByType(Scenario calm, TraceSink... listeners) {
        Map<String, NavigableSet<Long>> instants = new LinkedHashMap<>();
        TraceSink messages = event -> {
            if (event.kind() == TraceEvent.Kind.SEND || event.kind() == TraceEvent.Kind.DELIVER) {
                instants.computeIfAbsent(MessageTypes.nameOf(event.subject()), _ -> new TreeSet<>())
                        .add((event.timeNanos() / MICRO + 1) * MICRO);
            }
        };
        ScenarioRun.evaluate(calm, Lists.asList(messages, listeners).toArray(TraceSink[]::new));
        return instants.values();
    }

    /// Each type is equally likely, so that heartbeats do not draw all faults. The fault still ends within the window.
    private static long aimed(
            FaultSchedule.Entry fault, Chaos chaos, Collection<NavigableSet<Long>> instants, Rng rng) {
        long first = chaos.from().toNanos();
        long last = chaos.to()
                .minus(fault.lasting().orElse(Duration.ZERO))
                .minus(fault.fault().addedLatency())
                .toNanos();
        List<ImmutableList<Long>> inWindow = instants.stream()
                .map(ofType -> ImmutableList.copyOf(ofType.subSet(first, Math.max(first, last))))
                .filter(ofType -> !ofType.isEmpty())
                .toList();
        return inWindow.isEmpty() ? fault.at().toNanos() : rng.pick(rng.pick(inWindow));
    }
}
