package dsim.live;

import dsim.codec.Deadlines;
import java.time.Duration;
import java.util.Optional;

/// Limits that only a test which fails reaches, also on a busy machine.
final class Patience {

    static final Duration LIMIT = Duration.ofMinutes(5);
    static final Deadlines DEADLINES = Deadlines.DEFAULT.withConnect(LIMIT).withLinger(LIMIT);
    static final Optional<Duration> RUN = Optional.of(LIMIT);

    private Patience() {}
}
