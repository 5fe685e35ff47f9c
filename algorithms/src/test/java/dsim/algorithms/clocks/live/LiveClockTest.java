package dsim.algorithms.clocks.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation;
import dsim.document.Facts;
import dsim.document.Value;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LiveClockTest {

    @Test
    void addsUpTheCorrectionsOfASlave() {
        LiveClock clock = new LiveClock(Optional.empty(), true, Optional.empty());
        for (long millis : List.of(40_000, 20)) {
            clock.on(new TraceEvent()
                    .set(
                            TraceEvent.Kind.OBSERVATION,
                            0,
                            Address.of("slave", 1),
                            new ClockObservation.Corrected(Duration.ofMillis(millis))));
        }

        assertEquals(
                Map.of("totalCorrection", 40.02, "firstCorrection", 40.0, "correction", 0.02),
                ((Facts) clock.sections().getFirst())
                        .facts().stream()
                                .collect(Collectors.toMap(
                                        Facts.Fact::key, fact -> ((Value.Quantity) fact.value()).value())));
    }

    @Test
    void reportsTheFirstRoundWithAnEstimateIfAFollowerBecomesMaster() {
        LiveClock clock = new LiveClock(Optional.empty(), true, Optional.empty());
        ClockObservation corrected = new ClockObservation.Corrected(Duration.ofSeconds(1));
        for (ClockObservation seen :
                List.of(corrected, estimate(50, 7), estimate(40, 8), corrected, estimate(10, 0), corrected)) {
            clock.on(new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 0, Address.of("node", 1), seen));
        }

        assertEquals(
                List.of(8.0),
                ((Facts) clock.sections().getFirst())
                        .facts().stream()
                                .filter(fact -> fact.key().equals("offset"))
                                .map(fact -> ((Value.Quantity) fact.value()).value())
                                .toList());
    }

    private static ClockObservation estimate(long roundTripMillis, long offsetSeconds) {
        Duration roundTrip = Duration.ofMillis(roundTripMillis);
        return new ClockObservation.Estimated(
                Address.of("other", 1),
                Instant.EPOCH,
                roundTrip,
                Instant.EPOCH,
                Duration.ofSeconds(offsetSeconds),
                roundTrip.dividedBy(2));
    }
}
