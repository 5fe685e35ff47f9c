package dsim.scenarios.cli;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The words of reports with their meanings. They come from the manual's page {@code glossary.md}, which the build copies here. */
final class Glossary {

    /** A paragraph such as {@code **shrink, shrinking**: To remove ...}. */
    private static final Pattern ENTRY = Pattern.compile("(?m)^\\*\\*(.+?)\\*\\*: ((?:.+\\n)+)");

    /** The subject of each group of shipped scenarios. */
    static final ImmutableMap<String, String> GROUPS = ImmutableMap.<String, String>builder()
            .put("arbitrage", "profitable cycles in the rates of a price feed")
            .put("berkeley", "clocks that agree on their average")
            .put("bitcoin", "fetching a block, and the spread of a tampered one")
            .put("bully", "leader election: the highest live node wins")
            .put("chang-roberts", "leader election on a ring that forwards only higher ids")
            .put("chord", "a distributed hash table on a ring")
            .put("clocks", "clocks that follow a time server, and their errors")
            .put("cristian", "an exercise on clocks that follow a time server")
            .put("election", "whether an agreement on a leader lasts if messages are lost")
            .put("gcd", "greetings and elections at a Group Coordinator Daemon")
            .put("gossip", "an overlay that spreads messages and detects crashes")
            .put("raft", "a replicated log with an elected leader")
            .put("ring", "leader election in two laps of a ring")
            .put("torrent", "distributing a file with BitTorrent")
            .put("uppercase", "a first client and server, over UDP and TCP")
            .buildOrThrow();

    private Glossary() {}

    /** The meaning of each term. The terms are in lower case, with hyphens in the place of spaces. */
    static ImmutableMap<String, String> terms() throws IOException {
        String page = Resources.toString(Resources.getResource(Glossary.class, "glossary.md"), StandardCharsets.UTF_8);
        ImmutableMap.Builder<String, String> terms = ImmutableMap.builder();
        for (MatchResult entry : ENTRY.matcher(page).results().toList()) {
            String meaning = entry.group(2).strip().replace('\n', ' ').replace('`', '\'');
            Splitter.on(", ").split(entry.group(1)).forEach(term -> terms.put(normalized(term), meaning));
        }
        return terms.buildOrThrow();
    }

    /** The meaning of a word as a report writes it: in any letter case, and perhaps in the plural. */
    static Optional<String> meaningOf(String word) throws IOException {
        ImmutableMap<String, String> terms = terms();
        String term = normalized(word);
        return Stream.of(
                        term, term.replaceFirst("s$", ""), term.replaceFirst("es$", ""), term.replaceFirst("ies$", "y"))
                .flatMap(form -> Stream.ofNullable(terms.get(form)))
                .findFirst();
    }

    private static String normalized(String term) {
        return Ascii.toLowerCase(term).replace(' ', '-');
    }
}
