package dsim.algorithms.clocks.live;

import dsim.algorithms.clocks.wire.Zone;
import java.time.Duration;
import java.util.Optional;

/// Notices a difference between two clocks that a time zone would explain. A time that is sent as text does not name
/// its zone, so dsim cannot tell a wrong clock from a right clock in another zone.
final class ZoneSuspicion {

    /// The offsets of all time zones are multiples of this.
    private static final Duration STEP = Duration.ofMinutes(15);

    private static final Duration LEAST = Duration.ofMinutes(30);

    /// The zones reach from UTC−12 to UTC+14.
    private static final Duration MOST = Duration.ofHours(26);

    private static final Duration NEAR = Duration.ofMinutes(1);

    private ZoneSuspicion() {}

    /// Whether an offset that the user has given is large enough to be mistaken for a time zone.
    static boolean mayExplain(Duration offset) {
        return offset.abs().compareTo(LEAST.minus(NEAR)) > 0;
    }

    /// The doubt about a correction, as a sentence without a full stop; empty if no time zone would explain it.
    static Optional<String> of(Duration correction, Zone assumed) {
        Duration rounded =
                STEP.multipliedBy(Math.round((double) correction.abs().toSeconds() / STEP.toSeconds()));
        if (rounded.compareTo(LEAST) < 0
                || rounded.compareTo(MOST) > 0
                || correction.abs().minus(rounded).abs().compareTo(NEAR) >= 0) {
            return Optional.empty();
        }
        return Optional.of("the times differ by about " + rounded.toHours() + " h"
                + (rounded.toMinutesPart() == 0 ? "" : " " + rounded.toMinutesPart() + " min")
                + ", so the other program probably uses another time zone. Name its zone with --zone, such as --zone"
                + " Europe/Berlin. If one clock really is that far off, add --zone " + assumed);
    }
}
