package dsim.scenarios.trail;

import dsim.trace.Bookkeeping;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@link Bookkeeping} fields that have one value in all messages. A field that varies, such as a lap's number, may explain a failure. */
final class ConstantFields {

    private final List<Step> recorded;
    private final MessageText texts;
    private final Map<String, Boolean> isConstantByName = new HashMap<>();

    ConstantFields(List<Step> recorded, MessageText texts) {
        this.recorded = recorded;
        this.texts = texts;
    }

    /** The text of a message without its constant fields. */
    String removeFrom(Step message) {
        String text = texts.of(message);
        for (String name : bookkeepingOf(message)) {
            if (isConstantByName.computeIfAbsent(name, this::isConstant)) {
                text = field(name).matcher(text).replaceFirst("");
            }
        }
        return text;
    }

    private boolean isConstant(String name) {
        Pattern field = field(name);
        long values = recorded.stream()
                .filter(step -> (step.is(Kind.SEND) || step.is(Kind.DELIVER))
                        && bookkeepingOf(step).contains(name))
                .map(step -> field.matcher(texts.of(step)))
                .filter(Matcher::find)
                .map(Matcher::group)
                .distinct()
                .limit(2)
                .count();
        return values == 1;
    }

    /** Matches a field whose value is a record or a word. */
    private static Pattern field(String name) {
        return Pattern.compile(" " + Pattern.quote(name) + "=(\\[[^\\[\\]]*]|[^ \\[]*)(?= |$)");
    }

    private static List<String> bookkeepingOf(Step step) {
        return MessageTypes.contentOf(step.subject()) instanceof Bookkeeping message
                ? message.bookkeepingFields()
                : List.of();
    }
}
