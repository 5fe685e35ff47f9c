package dsim.scenarios.storage.migration;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.Objects;

/// The message types that have other names than in format 1.
final class MessageNames {

    private static final ImmutableMap<String, ImmutableMap<String, String>> BY_FAMILY = ImmutableMap.of(
            "bully", ImmutableMap.of("Alive", "Ok", "Leading", "Coordinator"),
            "ring", ImmutableMap.of("Taken", "Ack"),
            "chang-roberts", ImmutableMap.of("Elected", "Coordinator"),
            "gossip",
                    ImmutableMap.of(
                            "Accepted",
                            "Accept",
                            "Connected",
                            "LinkReport",
                            "Dead",
                            "DeadNode",
                            "Peers",
                            "PeerList",
                            "Refused",
                            "Reject"),
            "gcd", ImmutableMap.of("WhoIsThere", "ListRequest", "Sentence", "Reply", "NonsenseMessage", "RawMessage"),
            "bitcoin", ImmutableMap.of("Garbled", "InvalidFrame"));

    private MessageNames() {}

    /// The current names by the earlier ones, for the algorithms whose names begin with a word.
    static ImmutableMap<String, String> ofFamily(String family) {
        return Objects.requireNonNull(BY_FAMILY.get(family));
    }

    /// The current names by the earlier ones, for the algorithms of a resolved scenario.
    static ImmutableMap<String, String> ofScenario(String definition) {
        ImmutableMap.Builder<String, String> names = ImmutableMap.builder();
        Maps.filterKeys(BY_FAMILY, family -> definition.contains("\n    run: " + family))
                .values()
                .forEach(names::putAll);
        return names.buildOrThrow();
    }
}
