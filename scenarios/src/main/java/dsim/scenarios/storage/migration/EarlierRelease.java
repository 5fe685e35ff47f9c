package dsim.scenarios.storage.migration;

import java.util.Optional;

/// The releases whose files name no build. Both call themselves 0.1.0; the format tells them apart.
public enum EarlierRelease {
    FIRST("d5c1349"),
    SECOND("f74f4d45");

    private static final String VERSION = "0.1.0";

    private final String commit;

    EarlierRelease(String commit) {
        this.commit = commit;
    }

    /// The release that wrote a file, if it is one of these.
    public static Optional<EarlierRelease> of(long format, String version) {
        if (!version.equals(VERSION) || format > 2) {
            return Optional.empty();
        }
        return Optional.of(format == 1 ? FIRST : SECOND);
    }

    public String commit() {
        return commit;
    }

    /// Why its runs cannot be repeated bit for bit; empty if they can.
    public Optional<String> obstacle() {
        return this == FIRST
                ? Optional.of(
                        "the digest covers the names of messages, timers and observations; these, and the behaviour"
                                + " of some algorithms, have changed since " + commit)
                : Optional.empty();
    }
}
