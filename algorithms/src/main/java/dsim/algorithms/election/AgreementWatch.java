package dsim.algorithms.election;

import dsim.algorithm.LiveObserver;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Follows a simulated election that a client has requested, until all live nodes agree and no message is on its way. */
public final class AgreementWatch implements LiveObserver {

    private final Leadership leadership = new Leadership();
    private long requestedNanos;
    private OptionalLong agreedNanos = OptionalLong.empty();
    private long inFlight;

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case ACTION -> requestedNanos = event.timeNanos();
            case SEND -> inFlight++;
            case DELIVER, DROP -> inFlight--;
            default -> onChange(event);
        }
    }

    private void onChange(TraceEvent event) {
        leadership.on(event);
        if (!leadership.isAgreed()) {
            agreedNanos = OptionalLong.empty();
        } else if (agreedNanos.isEmpty()) {
            agreedNanos = OptionalLong.of(event.timeNanos());
        }
    }

    @Override
    public boolean isDone() {
        return agreedNanos.isPresent() && inFlight == 0;
    }

    /** The time from the request until the present agreement began; empty if the nodes do not agree. */
    public Optional<Duration> timeToAgreement() {
        return agreedNanos.isPresent()
                ? Optional.of(Duration.ofNanos(agreedNanos.getAsLong() - requestedNanos))
                : Optional.empty();
    }
}
