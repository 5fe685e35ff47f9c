package dsim.algorithms.clocks.wire;

import java.time.DateTimeException;
import java.time.ZoneId;

/// A time zone by its name, such as `Europe/Berlin` or `+05:30`.
public record Zone(ZoneId id) {

    /// Finds a time zone.
    ///
    /// @throws IllegalArgumentException if there is none of that name
    public static Zone parse(String name) {
        try {
            return new Zone(ZoneId.of(name));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "unknown time zone '" + name + "'; write one such as UTC, Europe/Berlin or +05:30", e);
        }
    }

    @Override
    public String toString() {
        return id.getId();
    }
}
