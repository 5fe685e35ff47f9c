package dsim.scenarios.cli.help;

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

/// The words of reports with their meanings. They come from the manual's page `glossary.md`, which the build copies
/// here.
final class Glossary {

    /// A paragraph such as `**shrink, shrinking**: To remove ...`.
    private static final Pattern ENTRY = Pattern.compile("(?m)^\\*\\*(.+?)\\*\\*: ((?:.+\\n)+)");

    private Glossary() {}

    /// The meaning of each term. The terms are in lower case, with hyphens in the place of spaces.
    static ImmutableMap<String, String> terms() throws IOException {
        String page = Resources.toString(Resources.getResource(Glossary.class, "glossary.md"), StandardCharsets.UTF_8);
        ImmutableMap.Builder<String, String> terms = ImmutableMap.builder();
        for (MatchResult entry : ENTRY.matcher(page).results().toList()) {
            String meaning = entry.group(2).strip().replace('\n', ' ').replace('`', '\'');
            Splitter.on(", ").split(entry.group(1)).forEach(term -> terms.put(normalized(term), meaning));
        }
        return terms.buildOrThrow();
    }

    /// The meaning of a word as a report writes it: in any letter case, and perhaps in the plural.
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
