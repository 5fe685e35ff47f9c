package dsim.scenarios.live.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.document.Numbers;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The messages that the nodes of a live run could not read.
///
/// @param examples the first different ones
/// @param advice what the user can try, without a full stop
public record UnreadMessages(long count, ImmutableList<Example> examples, Optional<String> advice) {

    public static final UnreadMessages NONE = ofCount(0);

    private static final int EXAMPLES_MAX = 3;

    /// One such message. All parts are printable.
    ///
    /// @param content the value of a pickle, or else the first bytes in quotation marks
    /// @param reason why the codec has refused it; empty if the codec gives no reason
    public record Example(String from, String content, String reason) {

        /// The content, followed by the reason.
        public String explained() {
            return reason.isEmpty() ? content : content + " (" + reason + ")";
        }
    }

    public static UnreadMessages ofCount(long count) {
        return new UnreadMessages(count, ImmutableList.of(), Optional.empty());
    }

    /// Counts a further message. The first advice remains.
    public UnreadMessages with(Example message, Optional<String> itsAdvice) {
        boolean isShown = examples.size() < EXAMPLES_MAX
                && examples.stream().noneMatch(known -> known.content.equals(message.content));
        return new UnreadMessages(
                count + 1,
                isShown ? ImmutableList.copyOf(Iterables.concat(examples, List.of(message))) : examples,
                advice.or(() -> itsAdvice));
    }

    public List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        sentences.add("dsim could not read " + Numbers.counted(count, "message")
                + ", so this result may be incomplete or wrong.");
        examples.forEach(each -> sentences.add(each.from + " sent " + each.explained() + "."));
        advice.ifPresent(text -> sentences.add(text + "."));
        return sentences;
    }

    /// The form of both recordings and JSON reports.
    public ImmutableMap<String, Object> json() {
        ImmutableMap.Builder<String, Object> json = ImmutableMap.builder();
        json.put("count", count);
        json.put(
                "examples",
                Lists.transform(
                        examples,
                        each -> ImmutableMap.of("from", each.from, "content", each.content, "reason", each.reason)));
        advice.ifPresent(text -> json.put("advice", text));
        return json.buildOrThrow();
    }

    static UnreadMessages parse(Map<?, ?> json) throws BrokenRecordException {
        ImmutableList.Builder<Example> examples = ImmutableList.builder();
        for (Object each : json.get("examples") instanceof List<?> all ? all : List.of()) {
            if (!(each instanceof Map<?, ?> example)) {
                throw new BrokenRecordException("an example of an unread message is not an object");
            }
            examples.add(new Example(
                    JsonReader.text(example, "from"),
                    JsonReader.text(example, "content"),
                    JsonReader.text(example, "reason")));
        }
        return new UnreadMessages(
                JsonReader.number(json, "count", Long.MAX_VALUE),
                examples.build(),
                json.get("advice") instanceof String advice ? Optional.of(advice) : Optional.empty());
    }
}
