package dsim.algorithm;

import java.util.OptionalLong;

/// A source of [Appearance]s that may change while nothing happens. At that time, the source receives a timer event of
/// no node.
public interface TimedAppearances {

    /// When the picture changes next unless an event comes first; empty if it stays as it is.
    OptionalLong nextChangeNanos();
}
