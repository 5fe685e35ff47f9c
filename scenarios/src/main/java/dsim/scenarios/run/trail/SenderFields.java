package dsim.scenarios.run.trail;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.trace.TraceEvent.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The fields in which messages only repeat who has sent them. A row that is too long does without them, since it names
/// the sender.
final class SenderFields {

    private static final int EXAMINED_MAX = 1000;
    private static final Splitter WORDS = Splitter.on(' ');

    private final Set<String> names = new HashSet<>();

    /// Finds the fields that occur in several types of messages, and in which each sender has one value of its own.
    SenderFields(List<Step> recorded, MessageText texts) {
        SetMultimap<String, List<String>> uses = LinkedHashMultimap.create();
        SetMultimap<String, String> types = LinkedHashMultimap.create();
        for (Step sent : recorded.stream()
                .filter(step -> step.is(Kind.SEND))
                .limit(EXAMINED_MAX)
                .toList()) {
            for (String word : WORDS.split(texts.of(sent))) {
                if (word.contains("=") && CharMatcher.anyOf("[]{}()").matchesNoneOf(word)) {
                    uses.put(nameOf(word), List.of(sent.node().host(), word));
                    types.put(nameOf(word), sent.type());
                }
            }
        }
        uses.asMap().forEach((name, pairs) -> {
            long senders = pairs.stream().map(pair -> pair.get(0)).distinct().count();
            long values = pairs.stream().map(pair -> pair.get(1)).distinct().count();
            if (senders > 1
                    && senders == pairs.size()
                    && values == senders
                    && types.get(name).size() > 1) {
                names.add(name);
            }
        });
    }

    private static String nameOf(String field) {
        return field.substring(0, field.indexOf('=') + 1);
    }

    String removeFrom(String content) {
        return WORDS.splitToList(content).stream()
                .filter(word -> !names.contains(nameOf(word)))
                .collect(Collectors.joining(" "));
    }
}
