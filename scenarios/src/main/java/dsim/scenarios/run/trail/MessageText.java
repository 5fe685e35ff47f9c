package dsim.scenarios.run.trail;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.io.BaseEncoding;
import dsim.document.Numbers;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.Bookkeeping;
import dsim.trace.Inspected;
import dsim.trace.MessageTypes;
import dsim.trace.Payload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Writes the content of a message or an observation in few characters, such as `term=4 granted=true`.
public final class MessageText {

    private static final String GAP = "...";
    private static final int LENGTH_MAX = 20_000;
    private static final int WORD_MAX = 48;
    private static final Pattern RECORD = Pattern.compile("\\b[A-Z]\\w*\\[");
    private static final Pattern KEY = Pattern.compile("[\"']([^\"' ]+)[\"']: ?");

    /// A string that needs no quotes, because nobody would take it for a number or another literal.
    private static final Pattern QUOTED_WORD = Pattern.compile(
            "[\"'](?!(?:[-+]?[0-9.]+(?:[eE][-+]?[0-9]+)?|[Tt]rue|[Ff]alse|null|None)[\"'])([^\"' ,=]+)[\"']");

    /// The value of a record's field, which may itself be a record or a list.
    private static final String FIELD_VALUE = "[^,\\[]*(\\[[^\\[\\]]*])?(?=, |$)";

    private static final Pattern COMMA_BEFORE_FIELD = Pattern.compile(", ?(\\w+=)");

    private final TrailRecorder recorder;
    private final UnaryOperator<String> readable;
    private final Map<Step, String> contents = new HashMap<>();

    MessageText(TrailRecorder recorder, UnaryOperator<String> readable) {
        this.recorder = recorder;
        this.readable = readable;
    }

    /// The text of a step's subject. For a message, it includes the type.
    String of(Step step) {
        return contents.computeIfAbsent(step, _ -> read(step, fields -> fields));
    }

    /// The text of a message without the fields that the narration and the player leave out too.
    String withoutBookkeeping(Step message) {
        return read(message, fields -> withoutBookkeeping(message.subject(), fields));
    }

    /// Removes the bookkeeping from the comma-separated fields of a message.
    public static String withoutBookkeeping(Object subject, String fields) {
        String content = fields;
        if (MessageTypes.contentOf(subject) instanceof Bookkeeping message) {
            for (String field : message.bookkeepingFields()) {
                content = content.replaceFirst("(^|, )" + Pattern.quote(field) + "=" + FIELD_VALUE, "");
            }
        }
        return content.replaceFirst("^, ", "");
    }

    private String read(Step step, UnaryOperator<String> selection) {
        if (step.subject() instanceof Payload payload) {
            return step.isFirstPart ? ofPart(payload) : ofProgram(payload);
        } else if (step.subject() instanceof ProgramObservation.Output output) {
            return output.shown().replace('\t', ' ').strip();
        }
        Object content = MessageTypes.contentOf(step.subject());
        String text = readable.apply(Ascii.truncate(Inspected.textOf(content), LENGTH_MAX, GAP));
        String name = content.getClass().getSimpleName();
        if (text.startsWith(name + "[") && text.endsWith("]")) {
            String fields = RECORD.matcher(text.substring(name.length() + 1, text.length() - 1))
                    .replaceAll("[");
            return (step.type() + " " + withoutCommas(selection.apply(fields))).strip();
        }
        return step.isMessage() && !Ascii.toLowerCase(text).startsWith(Ascii.toLowerCase(step.type()))
                ? step.type() + " " + text
                : text;
    }

    /// Quotes a part of a split write.
    static String ofPart(Payload part) {
        byte[] bytes = part.bytes().toByteArray();
        if (isUnreadable(part)) {
            return Numbers.counted(bytes.length, "byte");
        }
        return "'" + part.text() + (bytes[bytes.length - 1] == '\n' ? "\\n'" : "'");
    }

    private String ofProgram(Payload payload) {
        if (isUnreadable(payload)) {
            return payload.type() + " (" + Numbers.counted(payload.bytes().size(), "byte") + ")";
        }
        String text = Ascii.truncate(recorder.wholeText(payload), LENGTH_MAX, GAP);
        if (!text.startsWith("{") || !text.endsWith("}") || text.contains("}{") || text.contains("}\\n{")) {
            return text.contains(payload.type()) ? text : payload.type() + " " + text;
        }
        String fields = KEY.matcher(text.substring(1, text.length() - 1)).replaceAll("$1=");
        List<String> words = new ArrayList<>(Splitter.on(' ')
                .splitToList(withoutCommas(QUOTED_WORD.matcher(fields).replaceAll("$1"))));
        words.stream()
                .filter(word -> word.substring(word.indexOf('=') + 1).equals(payload.type()))
                .findFirst()
                .ifPresent(words::remove);
        words.addFirst(payload.type());
        return String.join(" ", words);
    }

    /// Whether the text of a message is only its bytes in hexadecimal digits.
    private static boolean isUnreadable(Payload payload) {
        byte[] bytes = payload.bytes().toByteArray();
        return bytes.length > 0
                && payload.text()
                        .startsWith(
                                BaseEncoding.base16().lowerCase().encode(bytes, 0, Math.min(bytes.length, Long.BYTES)));
    }

    private static String withoutCommas(String fields) {
        return COMMA_BEFORE_FIELD.matcher(fields).replaceAll(" $1");
    }

    /// Shortens a text to about a given length. It keeps the first word and the given values, then the words next to
    /// these values and the outer fields, and then as much else as fits.
    static String shortened(String text, int length, List<String> values) {
        if (text.length() <= length) {
            return text;
        }
        List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(text).stream()
                .map(word -> cut(word, values))
                .toList();
        int[] costs = costs(words, values);
        SortedSet<Integer> kept = new TreeSet<>(List.of(0));
        for (int word : IntStream.range(1, words.size())
                .boxed()
                .sorted(Comparator.comparingInt(each -> costs[each]))
                .toList()) {
            kept.add(word);
            if (kept.size() > 2 && joined(words, kept).length() > length) {
                kept.remove(word);
                break;
            }
        }
        return joined(words, kept);
    }

    /// For each word, a number that is the lower the more the word matters.
    private static int[] costs(List<String> words, List<String> values) {
        List<Integer> hits = values.stream()
                .flatMap(value -> IntStream.range(0, words.size())
                        .boxed()
                        .filter(i -> Words.contains(words.get(i), value))
                        .limit(1))
                .toList();
        int[] costs = new int[words.size()];
        int depth = 0;
        for (int i = 0; i < costs.length; i++) {
            int atTopLevel = i == 1 ? 1 : 2;
            costs[i] = depth > 0 ? costs.length : atTopLevel;
            for (int hit : hits) {
                costs[i] = Math.min(costs[i], Math.abs(i - hit));
            }
            depth += CharMatcher.anyOf("[{(").countIn(words.get(i))
                    - CharMatcher.anyOf("]})").countIn(words.get(i));
        }
        return costs;
    }

    /// Cuts a long word around the first value in it.
    private static String cut(String word, List<String> values) {
        int at = values.stream()
                .filter(value -> Words.contains(word, value))
                .findFirst()
                .map(word::indexOf)
                .orElse(0);
        boolean losesStart = word.length() > WORD_MAX && at > WORD_MAX / 2;
        return Ascii.truncate(losesStart ? GAP + word.substring(at - WORD_MAX / 3) : word, WORD_MAX, GAP);
    }

    private static String joined(List<String> words, SortedSet<Integer> kept) {
        List<String> parts = new ArrayList<>();
        for (int word : kept) {
            parts.add(words.get(word));
            if (word + 1 < words.size() && !kept.contains(word + 1)) {
                parts.add(GAP);
            }
        }
        return String.join(" ", parts);
    }
}
