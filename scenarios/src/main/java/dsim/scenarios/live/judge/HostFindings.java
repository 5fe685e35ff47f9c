package dsim.scenarios.live.judge;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// What only the host of a live run can know, because no event shows it. The last line of a recording stores these
/// findings, so that the replay gives the same answer.
///
/// @param cause the likely cause of the command's failure, without a full stop
/// @param reach whom the nodes have reached; empty if the command runs no peer
/// @param hasTroubleLasted whether peers were unreachable for long enough to deserve advice
/// @param delay the longest time by which the host was late for a timer
public record HostFindings(
        Optional<String> cause,
        Optional<ReachedPeers> reach,
        boolean hasTroubleLasted,
        Duration delay,
        UnreadMessages unread) {

    public static final HostFindings NONE =
            new HostFindings(Optional.empty(), Optional.empty(), false, Duration.ZERO, UnreadMessages.NONE);

    /// A failure of the command, followed by its likely cause.
    public String explained(String failure) {
        return failure
                + cause.map(text -> (failure.endsWith("?") ? " " : ". ") + text).orElse("");
    }

    public ImmutableMap<String, Object> json() {
        ImmutableMap.Builder<String, Object> json = ImmutableMap.builder();
        cause.ifPresent(text -> json.put("cause", text));
        reach.ifPresent(counts -> json.put("reach", counts.json()));
        if (unread.count() > 0) {
            json.put("unread", unread.json());
        }
        return json.put("hasTroubleLasted", hasTroubleLasted)
                .put("delay", delay.toNanos())
                .buildOrThrow();
    }

    public static HostFindings parse(Map<?, ?> json) throws BrokenRecordException {
        return new HostFindings(
                json.get("cause") instanceof String cause ? Optional.of(cause) : Optional.empty(),
                json.get("reach") instanceof Map<?, ?> reach
                        ? Optional.of(ReachedPeers.parse(reach))
                        : Optional.empty(),
                Objects.equals(json.get("hasTroubleLasted"), true),
                Duration.ofNanos(JsonReader.number(json, "delay", Long.MAX_VALUE)),
                json.get("unread") instanceof Map<?, ?> unread ? UnreadMessages.parse(unread) : UnreadMessages.NONE);
    }
}
