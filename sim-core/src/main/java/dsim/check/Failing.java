package dsim.check;

import dsim.actor.Address;
import java.util.Optional;

/// A shared part of checks or metrics that calls a user's code. If that code throws an exception, the run fails,
/// however the scenario uses the check or the metric. Internal: may change in any release.
public interface Failing {

    /// An exception of the user's code.
    ///
    /// @param node the node whose method has thrown, or `TraceEvent.noNode()`
    /// @param message a clause that names the method and the exception
    record Failure(long atNanos, Address node, String message, Throwable thrown) {}

    /// The first exception so far.
    Optional<Failure> failure();
}
