package dsim.algorithms.gcd.protocol;

import java.util.Optional;

/// Message formats for tests.
public final class Formats {

    private static final DialectOverrides NO_OVERRIDES = new DialectOverrides(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private Formats() {}

    /// The format of a dialect as published, with a version of the pickle protocol.
    public static MessageFormat published(Dialect dialect, int pickle) {
        return new MessageFormat(dialect, pickle, NO_OVERRIDES);
    }
}
