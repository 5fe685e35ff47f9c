package dsim.scenarios.stored.migration;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Migrates the resolved scenario in a record or recording. */
public final class DefinitionMigration {

    /** For each algorithm, how it behaved in format 1, before it had the parameter, where that is not the default. */
    private static final ImmutableMap<String, String> IMPLIED =
            ImmutableMap.of("gossip-peer", "reconnect: false", "pricefeed", "any-host: true");

    /** The last key that a group of programs had in release 0.2.0. */
    private static final Pattern WITHOUT_EDITION = Pattern.compile("(?m)^    exceptions: \\w+$(?!\\n    edition:)");

    private static final Pattern NETWORK = Pattern.compile("(?m)^network:$");

    private static final Pattern PROGRAM = Pattern.compile("(?m)^    (python|java):");

    /** The section {@code chaos} of a release up to 0.7.0. */
    private static final Pattern CHAOS_WITHOUT_EDITION = Pattern.compile("(?m)^chaos:$(?!(?:\\n .*)*\\n  edition:)");

    /** The parameters of a Chord group with a given number of bits. They end with {@code bug: none}, or predate that parameter. */
    private static final Pattern CHORD_WITHOUT_BUG = Pattern.compile(
            "(?m)^( {4}run: chord\n(?: {4}.*\n)*? {6}bits: \\d+\n(?: {6}(?!bug:).*\n)*)(?: {6}bug: none\n|(?! {6}))");

    /** The parameter with which an algorithm behaves as it did before a revision. */
    private record EarlierBehaviour(String algorithm, int revision, String parameter) {}

    private static final ImmutableList<EarlierBehaviour> EARLIER_BEHAVIOURS = ImmutableList.of(
            new EarlierBehaviour("arbitrage", 4, "beyond-rounding: false"),
            new EarlierBehaviour("berkeley-master", 2, "count-once: false"),
            new EarlierBehaviour("berkeley-slave", 2, "connect-first: false"),
            new EarlierBehaviour("chord", 6, "recover: false"),
            new EarlierBehaviour("cristian", 5, "connect-first: false"),
            new EarlierBehaviour("gossip-lab-seed", 4, "hang-up: false"),
            new EarlierBehaviour("torrent-client", 2, "redial: false"));

    /** The revision of each election in which any difference between the starts made a node late. Before it, no node was late. */
    private static final ImmutableMap<String, Integer> LATE_AT_ONCE =
            ImmutableMap.of("bully", 2, "chang-roberts", 2, "ring", 3);

    private DefinitionMigration() {}

    /** The definition that means now what the stored one meant in its format. */
    public static String from(long format, String stored) {
        String definition =
                namesTcpModel(stored) ? stored : NETWORK.matcher(stored).replaceFirst("$0\n  tcp: simple");
        definition = CHAOS_WITHOUT_EDITION.matcher(definition).replaceFirst("$0\n  edition: 1");
        if (format != 1) {
            return WITHOUT_EDITION.matcher(definition).replaceAll("$0\n    edition: 1");
        }
        for (Map.Entry<String, String> implied : IMPLIED.entrySet()) {
            definition = withParameter(definition, implied.getKey(), implied.getValue());
        }
        return definition;
    }

    /** Switches off the corrections that are later than the revisions of a stored run. */
    public static String withEarlierBehaviour(String stored, Map<String, Integer> revisions) {
        String definition = stored;
        for (EarlierBehaviour earlier : EARLIER_BEHAVIOURS) {
            if (revisions.getOrDefault(earlier.algorithm, 0) < earlier.revision) {
                definition = withParameter(definition, earlier.algorithm, earlier.parameter);
            }
        }
        for (Map.Entry<String, Integer> election : LATE_AT_ONCE.entrySet()) {
            int revision = revisions.getOrDefault(election.getKey(), 0);
            if (revision <= election.getValue()) {
                definition = withParameter(
                        definition,
                        election.getKey(),
                        "late-after: " + (revision == election.getValue() ? "1ns" : "never"));
            }
        }
        return definition;
    }

    /** Adds a parameter, such as {@code reconnect: false}, to each group that runs an algorithm. */
    private static String withParameter(String stored, String algorithm, String parameter) {
        return stored.replaceAll("(?ms)^    run: " + algorithm + "$.*?^    params:$", "$0\n      " + parameter);
    }

    /** Adds when connections gave up before release 0.5.0, where that is not the default: in a run without programs. */
    public static String withEarlierTcpTimeout(String stored) {
        return PROGRAM.matcher(stored).find() ? stored : NETWORK.matcher(stored).replaceFirst("$0\n  tcp-timeout: 15s");
    }

    /** Lets keys with the same identifier share one value in a Chord ring with a given number of bits, as they did up to release 0.9.0. */
    public static String withSharedChordValues(String stored) {
        return CHORD_WITHOUT_BUG.matcher(stored).replaceAll("$1      bug: shared-value\n");
    }

    /** Whether a definition names its model of TCP. Definitions from releases up to 0.3.0 name no model, and mean the simple model. */
    public static boolean namesTcpModel(String stored) {
        return stored.lines()
                .dropWhile(NETWORK.asPredicate().negate())
                .skip(1)
                .takeWhile(line -> line.startsWith(" "))
                .anyMatch(line -> line.startsWith("  tcp:"));
    }

    public static boolean lacksChaosEdition(String stored) {
        return CHAOS_WITHOUT_EDITION.matcher(stored).find();
    }
}
