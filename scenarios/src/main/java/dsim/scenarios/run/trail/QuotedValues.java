package dsim.scenarios.run.trail;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dsim.check.Property;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses the strings by which a trail recognizes the messages that belong to the facts of a failure.
record QuotedValues(Complaint complaint, StepsToFailure steps, MessageText texts) {

    private static final int WORDS_OF_FACT_MAX = 2;

    /// Shorter numbers also occur by chance, as counters and identifiers.
    private static final int DISTINCT_DIGITS = 3;

    /// The values, beginning with the latest fact. A small number comes with the name of its field, as in `term=4`.
    static List<String> of(Complaint complaint, StepsToFailure steps, MessageText texts) {
        QuotedValues values = new QuotedValues(complaint, steps, texts);
        return complaint.facts.stream()
                .flatMap(fact -> values.telling(fact).stream().flatMap(word -> values.qualified(word, fact).stream()))
                .distinct()
                .toList();
    }

    /// Of a long value, such as a list, only the words matter in which it differs from the other facts.
    private List<String> telling(Step fact) {
        List<String> own = words(fact);
        List<List<String>> others = complaint.facts.stream()
                .map(this::words)
                .filter(other -> !other.equals(own))
                .toList();
        if (own.size() <= 1 || others.isEmpty()) {
            return own.subList(Math.max(0, own.size() - WORDS_OF_FACT_MAX), own.size());
        }
        List<String> other = others.getFirst();
        Set<String> shared = new HashSet<>(other);
        Stream<String> differing = shared.equals(new HashSet<>(own))
                ? IntStream.range(0, own.size())
                        .filter(i -> i >= other.size() || !own.get(i).equals(other.get(i)))
                        .mapToObj(own::get)
                : own.stream().filter(word -> !shared.contains(word));
        return differing.limit(WORDS_OF_FACT_MAX).toList();
    }

    private List<String> words(Step fact) {
        QuotedOperation operation = complaint.operations.get(fact);
        Object subject = unwrapped(fact.subject());
        if (operation != null) {
            return wordsOf(operation.value().orElse(""));
        } else if (subject instanceof Property.Decided decided) {
            List<String> key = Words.of(decided.key());
            return key.isEmpty() || !areDecisionsGeneric() ? wordsOf(decided.value()) : List.of(key.getLast());
        } else if (subject instanceof Property.Delivered delivered) {
            return wordsOf(delivered.message());
        } else if (subject instanceof Property.HasState state) {
            return Words.of(state.value());
        } else if (subject instanceof Property.Issued issued) {
            return wordsOf(issued.value());
        } else if (subject instanceof Property.Elected elected) {
            return Words.of(elected.term());
        }
        return complaint.mentioned.stream()
                .filter(word -> !(subject instanceof Property.Event) && Words.contains(texts.of(fact), word))
                .filter(word -> !complaint.isOmission || !Words.isNumber(word))
                .toList();
    }

    private static Object unwrapped(Object subject) {
        if (subject instanceof Property.DecidedBy by) {
            return by.decision();
        }
        return subject instanceof Property.DeliveredBy by ? by.delivery() : subject;
    }

    /// A value such as `6001:msg8` stays whole if messages carry it so, since each of its parts occurs in other values
    /// too.
    private List<String> wordsOf(String value) {
        List<String> words = Words.of(value);
        boolean isCarried = words.size() > 1
                && CharMatcher.anyOf(" ,").matchesNoneOf(value)
                && steps.messages.stream().anyMatch(message -> Words.contains(texts.of(message), value));
        return isCarried ? List.of(value) : words;
    }

    /// Whether a quoted value, such as `commit`, was also decided for another key. Then the key says more than the
    /// value.
    private boolean areDecisionsGeneric() {
        return complaint.facts.stream()
                .anyMatch(fact -> fact.subject() instanceof Property.Decided quoted
                        && steps.all.stream()
                                .anyMatch(step -> step.subject() instanceof Property.Decided other
                                        && other.value().equals(quoted.value())
                                        && !other.key().equals(quoted.key())));
    }

    private static boolean isSmallNumber(String word) {
        return Words.isNumber(word) && word.length() < DISTINCT_DIGITS;
    }

    /// A small number counts only if the messages around the facts contain it, and then only in the same field.
    private Optional<String> qualified(String word, Step fact) {
        if (!isSmallNumber(word)) {
            return Optional.of(word);
        }
        List<String> nearby = complaint.facts.stream()
                .flatMap(each -> Stream.concat(
                        steps.inputs(complaint.completion(each)).stream(),
                        steps.sentBy(each.node()).stream().filter(sent -> sent.origin.coincidesWith(each))))
                .flatMap(message -> Splitter.on(CharMatcher.anyOf(" ,()[]{}")).splitToList(texts.of(message)).stream())
                .filter(part -> part.equals(word) || part.endsWith("=" + word))
                .toList();
        String wording = texts.of(fact) + " " + (fact.subject() instanceof Property.Event event ? event.line() : "");
        return nearby.stream()
                .filter(part -> part.contains("=")
                        && Words.contains(wording, Words.of(part).getFirst()))
                .findFirst()
                .or(() -> nearby.stream().max(Comparator.comparingInt(part -> Collections.frequency(nearby, part))));
    }
}
