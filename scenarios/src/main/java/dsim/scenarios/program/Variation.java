package dsim.scenarios.program;

import dsim.node.Behaviour;
import java.util.Collection;
import java.util.stream.Collectors;

/// A way in which the real runs of a program differ. Simulated runs differ in that way only if a key of the group says
/// so.
///
/// With `hash: own`, each Python process gets its own `hash()` of strings, and so its own order of sets. Each Java
/// process gets its own order of `Set.of` and `Map.of`.
public enum Variation {
    SWITCHES("switches", "anywhere", "thread switches"),
    WRITES("writes", "random", "TCP writes that merge or split"),
    HASH("hash", "own", "hashes that differ between processes");

    private final String key;
    private final String drawn;
    private final String noun;

    Variation(String key, String drawn, String noun) {
        this.key = key;
        this.drawn = drawn;
        this.noun = noun;
    }

    /// The key of a group.
    public String key() {
        return key;
    }

    /// The value of the key that leaves the choice to the seed.
    public String drawn() {
        return drawn;
    }

    /// Whether the runs of a group can differ in this. In Java, [#HASH] is the order of `Set.of` and `Map.of`.
    public boolean concerns(ProgramSettings group) {
        return this != HASH
                || group.language() == Language.PYTHON
                || group.edition().has(Behaviour.SEEDED_IDENTITY_HASHES);
    }

    /// Names some variations, such as `thread switches, TCP writes that merge or split`.
    public static String nouns(Collection<Variation> variations) {
        return variations.stream().map(each -> each.noun).collect(Collectors.joining(", "));
    }
}
