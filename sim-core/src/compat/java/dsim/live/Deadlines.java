package dsim.live;

import java.time.Duration;
import java.util.Optional;

/** @deprecated use {@link dsim.codec.Deadlines} */
@Deprecated(since = "0.2.0")
public record Deadlines(dsim.codec.Deadlines current) {

    public static final Deadlines DEFAULT = new Deadlines(dsim.codec.Deadlines.DEFAULT);

    public Deadlines(Duration connect, Optional<Duration> read, Optional<Duration> idle, Duration linger) {
        this(new dsim.codec.Deadlines(connect, read, idle, linger));
    }

    public Duration connect() {
        return current.connect();
    }

    public Optional<Duration> read() {
        return current.read();
    }

    public Optional<Duration> idle() {
        return current.idle();
    }

    public Duration linger() {
        return current.linger();
    }

    public Deadlines withConnect(Duration deadline) {
        return new Deadlines(current.withConnect(deadline));
    }

    public Deadlines withIdle(Duration deadline) {
        return new Deadlines(current.withIdle(deadline));
    }

    public Deadlines withLinger(Duration deadline) {
        return new Deadlines(current.withLinger(deadline));
    }

    public Deadlines withRead(Duration deadline) {
        return new Deadlines(connect(), Optional.of(deadline), idle(), linger());
    }
}
