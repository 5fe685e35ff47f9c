package dsim.scenarios.live.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.check.Basis.Period;
import dsim.check.Doubt;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.run.text.RunText;
import java.time.Duration;
import java.util.List;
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
/// @param stalls the periods in which the host stood still
public record HostFindings(
        Optional<String> cause,
        Optional<ReachedPeers> reach,
        boolean hasTroubleLasted,
        Duration delay,
        ImmutableList<Period> stalls,
        UnreadMessages unread)
        implements Doubt.Source {

    public static final HostFindings NONE = new HostFindings(
            Optional.empty(), Optional.empty(), false, Duration.ZERO, ImmutableList.of(), UnreadMessages.NONE);

    /// A failure of the command, followed by its likely cause.
    public String explained(String failure) {
        return failure
                + cause.map(text -> (failure.endsWith("?") ? " " : ". ") + text).orElse("");
    }

    @Override
    public List<Doubt> doubts() {
        return Lists.transform(
                stalls,
                stall -> new Doubt(
                        Doubt.Kind.DELAY,
                        stall,
                        "dsim stood still on this machine from " + RunText.time(stall.fromNanos()) + " to "
                                + RunText.time(stall.toNanos()),
                        "Repeat the run while the machine is awake and not overloaded"));
    }

    public ImmutableMap<String, Object> json() {
        ImmutableMap.Builder<String, Object> json = ImmutableMap.builder();
        cause.ifPresent(text -> json.put("cause", text));
        reach.ifPresent(counts -> json.put("reach", counts.json()));
        if (unread.count() > 0) {
            json.put("unread", unread.json());
        }
        if (!stalls.isEmpty()) {
            json.put(
                    "stalls",
                    Lists.transform(
                            stalls, stall -> ImmutableMap.of("from", stall.fromNanos(), "to", stall.toNanos())));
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
                stalls(json),
                json.get("unread") instanceof Map<?, ?> unread ? UnreadMessages.parse(unread) : UnreadMessages.NONE);
    }

    private static ImmutableList<Period> stalls(Map<?, ?> json) throws BrokenRecordException {
        ImmutableList.Builder<Period> stalls = ImmutableList.builder();
        for (Object each : json.get("stalls") instanceof List<?> list ? list : List.of()) {
            if (!(each instanceof Map<?, ?> stall)) {
                throw new BrokenRecordException("'stalls' must list objects");
            }
            stalls.add(new Period(
                    JsonReader.number(stall, "from", Long.MAX_VALUE), JsonReader.number(stall, "to", Long.MAX_VALUE)));
        }
        return stalls.build();
    }
}
