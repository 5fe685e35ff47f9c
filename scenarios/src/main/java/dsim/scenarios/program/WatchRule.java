package dsim.scenarios.program;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A rule of {@code watch:}: a printed line gives facts about its node. In their values, {@code $1} is the first group of the pattern. */
public record WatchRule(LinePattern line, ImmutableMap<Key, Template> values) {

    public static final String SELF = "self";
    public static final String NONE = "none";
    static final String OTHER = "other";
    static final String PUT = "put";
    static final String GET = "get";

    private static final Pattern GROUP = Pattern.compile("\\$([0-9])");

    /** The keys of a rule: the facts, in the order in which one line gives them, and then their details. */
    public enum Key {
        ID("identity of this node, such as $1"),
        LEADER("self, other, none, or an identity such as $1"),
        DECIDE("the value that the node has decided"),
        DELIVER("the message that the node has delivered"),
        RELEASE("the lock that the node has released"),
        ACQUIRE("the lock that the node has acquired"),
        BEGIN("the operation that begins: put or get"),
        END("an operation ends; the value that a get has read, or none"),
        KEY("what a decision or an operation is about", DECIDE, BEGIN),
        VALUE("the value that a put writes", BEGIN),
        OP("distinguishes concurrent operations or lock holders of one node", BEGIN, END, ACQUIRE, RELEASE);

        private final String doc;
        private final ImmutableList<Key> detailOf;

        Key(String doc, Key... detailOf) {
            this.doc = doc;
            this.detailOf = ImmutableList.copyOf(detailOf);
        }

        public String doc() {
            return doc;
        }

        boolean isFact() {
            return detailOf.isEmpty();
        }

        @Override
        public String toString() {
            return Ascii.toLowerCase(name());
        }
    }

    /** Checks that there is a fact, that the details belong to it, and that the groups exist. */
    public WatchRule {
        checkArgument(
                values.keySet().stream().anyMatch(Key::isFact),
                "a rule needs one of %s, such as 'leader: self'",
                quoted(Stream.of(Key.values()).filter(Key::isFact)));
        for (Key key : values.keySet()) {
            checkArgument(
                    key.isFact() || key.detailOf.stream().anyMatch(values::containsKey),
                    "'%s' belongs to a rule with %s",
                    key,
                    quoted(key.detailOf.stream()));
        }
        Template begin = values.get(Key.BEGIN);
        if (begin != null) {
            checkArgument(
                    begin.text().equals(PUT) || begin.text().equals(GET),
                    "'begin' is put or get, not '%s'",
                    begin.text());
            checkArgument(
                    begin.text().equals(PUT) == values.containsKey(Key.VALUE),
                    "a put needs a 'value', and a get has none: 'end' gives what it has read");
        }
        for (Template value : values.values()) {
            for (Matcher group = GROUP.matcher(value.text()); group.find(); ) {
                checkArgument(
                        Integer.parseInt(group.group(1)) <= line.groups(),
                        line.problem()
                                .orElse("'line' has no group for " + group.group() + ": mark one with parentheses"));
            }
        }
    }

    private static String quoted(Stream<Key> keys) {
        return keys.map(key -> "'" + key + "'")
                .collect(Collectors.joining(", "))
                .replaceFirst(", (?=[^,]*$)", " or ");
    }

    /**
     * The values that a line gives; none if it does not match.
     *
     * @param expand fills the placeholders for the node
     */
    ImmutableMap<Key, String> read(String printed, ProgramSettings.Edition edition, Function<Template, String> expand) {
        LinePattern pattern = line.in(edition);
        return !pattern.isIn(printed)
                ? ImmutableMap.of()
                : ImmutableMap.copyOf(Maps.transformValues(
                        values,
                        template -> GROUP.matcher(expand.apply(template))
                                .replaceAll(group -> Matcher.quoteReplacement(
                                        pattern.group(printed, Integer.parseInt(group.group(1)))))));
    }
}
