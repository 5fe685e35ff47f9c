package dsim.scenarios.stored.migration;

import com.google.common.collect.ImmutableMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Migrates the resolved scenario in a record or recording. */
public final class DefinitionMigration {

    /** By algorithm: how it behaved in format 1, before it had the parameter, where that is not the default. */
    private static final ImmutableMap<String, String> IMPLIED =
            ImmutableMap.of("gossip-peer", "reconnect: false", "pricefeed", "any-host: true");

    /** The last key that a group of programs had in release 0.2.0. */
    private static final Pattern WITHOUT_EDITION = Pattern.compile("(?m)^    exceptions: \\w+$(?!\\n    edition:)");

    private DefinitionMigration() {}

    /** The definition that means now what the stored one meant in its format. */
    public static String from(long format, String stored) {
        if (format != 1) {
            return WITHOUT_EDITION.matcher(stored).replaceAll("$0\n    edition: 1");
        }
        String definition = stored;
        for (Map.Entry<String, String> implied : IMPLIED.entrySet()) {
            definition = definition.replaceAll(
                    "(?ms)^    run: " + implied.getKey() + "$.*?^    params:$", "$0\n      " + implied.getValue());
        }
        return definition;
    }
}
