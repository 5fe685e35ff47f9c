package dsim.sim.tcp;

/// How long a connection is tried while nothing gets through.
///
/// @param connectNanos during the handshake
/// @param sendNanos after it
public record Patience(long connectNanos, long sendNanos) {

    /// The patience of Linux, with the defaults of `tcp_syn_retries` and `tcp_retries2`.
    public static final Patience LINUX = new Patience(127_000_000_000L, 924_000_000_000L);
}
