package dsim.algorithms.torrent.protocol;

import dsim.actor.Address;
import java.time.Duration;
import java.util.Optional;

/** Configurations of peers. */
final class Peers {

    static final Address TRACKER = Address.of("tracker", 1);

    private Peers() {}

    /** The defaults, with few requests ahead. */
    static PeerConfig with(Selection selection, boolean isFreeRider, boolean hasEndGame, Optional<Long> uploadLimit) {
        return with(selection, isFreeRider, hasEndGame, uploadLimit, PeerConfig.HaveTo.LACKING);
    }

    static PeerConfig with(
            Selection selection,
            boolean isFreeRider,
            boolean hasEndGame,
            Optional<Long> uploadLimit,
            PeerConfig.HaveTo haveTo) {
        return new PeerConfig(
                TRACKER,
                4,
                Duration.ofSeconds(10),
                selection,
                uploadLimit,
                isFreeRider,
                Optional.empty(),
                Duration.ZERO,
                hasEndGame,
                Optional.of(Duration.ofMinutes(1)),
                50,
                16_384,
                2,
                haveTo);
    }

    static PeerConfig standard() {
        return with(Selection.RAREST, false, true, Optional.empty());
    }
}
