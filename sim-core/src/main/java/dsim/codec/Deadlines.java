package dsim.codec;

import java.time.Duration;
import java.util.Optional;

/// The timeouts of a node's connections. A connection that exceeds one ends with
/// [dsim.actor.DisconnectReason#TIMED_OUT].
///
/// @param connect from the first message until the connection is open, including the name lookup
/// @param read from a message sent until the next bytes received; empty: no limit
/// @param idle without bytes in either direction; empty: no limit
/// @param linger after one side has closed, until the other side has
public record Deadlines(Duration connect, Optional<Duration> read, Optional<Duration> idle, Duration linger) {

    /// 5 s to connect, no limit to read, 10 min idle, 10 s to linger.
    public static final Deadlines DEFAULT = new Deadlines(
            Duration.ofSeconds(5), Optional.empty(), Optional.of(Duration.ofMinutes(10)), Duration.ofSeconds(10));

    /// Checks that all are at least 1 ms.
    public Deadlines {
        require("connect", connect);
        read.ifPresent(each -> require("read", each));
        idle.ifPresent(each -> require("idle", each));
        require("linger", linger);
    }

    private static void require(String name, Duration deadline) {
        if (deadline.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("the deadline '" + name + "' must be at least 1 ms, not " + deadline);
        }
    }

    /// Returns these deadlines with another one to connect.
    public Deadlines withConnect(Duration deadline) {
        return new Deadlines(deadline, read, idle, linger);
    }

    /// Returns these deadlines with an idle limit.
    public Deadlines withIdle(Duration deadline) {
        return new Deadlines(connect, read, Optional.of(deadline), linger);
    }

    /// Returns these deadlines with another one to linger.
    public Deadlines withLinger(Duration deadline) {
        return new Deadlines(connect, read, idle, deadline);
    }
}
