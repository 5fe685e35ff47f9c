package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.FlowText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** @deprecated use {@link dsim.scenarios.model.Scenario#parse} */
@Deprecated(since = "0.2.0")
public final class ScenarioWords {

    private ScenarioWords() {}

    public static Duration seconds(long seconds) {
        return Duration.ofSeconds(seconds);
    }

    public static Duration millis(long millis) {
        return Duration.ofMillis(millis);
    }

    public static Ratio percent(double percent) {
        return new Ratio(BigDecimal.valueOf(percent));
    }

    public static Range between(Object low, Object high) {
        return new Range(low, high);
    }

    public static LinkWords lan() {
        return LinkWords.NONE.with("preset", "lan");
    }

    public static LinkWords wan() {
        return LinkWords.NONE.with("preset", "wan");
    }

    public static LinkWords lossy() {
        return LinkWords.NONE.with("preset", "lossy");
    }

    public static LinkWords link() {
        return LinkWords.NONE;
    }

    public static GroupWords run(Algorithm<?, ?> algorithm) {
        return new GroupWords(algorithm.name(), Optional.of(algorithm), ImmutableMap.of(), ImmutableMap.of());
    }

    public static GroupWords run(String algorithm) {
        return new GroupWords(algorithm, Optional.empty(), ImmutableMap.of(), ImmutableMap.of());
    }

    public static Who nodes(String first, String... others) {
        return new Who(
                others.length == 0
                        ? first
                        : ImmutableList.builder()
                                .add(first)
                                .add((Object[]) others)
                                .build());
    }

    public static Who all() {
        return new Who("all");
    }

    public static Who leader() {
        return role("leader");
    }

    public static Who role(String name) {
        return new Who(name);
    }

    public static Who lastCrashed() {
        return new Who("last-crashed");
    }

    public static Who share(Ratio share, Who of) {
        return new Who(ImmutableMap.of("share", share, "of", of));
    }

    public static Who pick(int count, Who of) {
        return new Who(ImmutableMap.of("pick", count, "of", of));
    }

    public static FaultWords crash(Who nodes) {
        return fault("crash", nodes);
    }

    public static FaultWords restart(Who nodes) {
        return fault("restart", nodes);
    }

    public static FaultWords restartWithoutState(Who nodes) {
        return restart(nodes).with("state", "lost");
    }

    public static FaultWords pause(Who nodes) {
        return fault("pause", nodes);
    }

    public static FaultWords cut(Links links) {
        return fault("cut", links.keys());
    }

    public static FaultWords partition(Who nodes, int into) {
        return fault("partition", ImmutableMap.of("of", nodes, "into", into));
    }

    public static FaultWords partition(Who... blocks) {
        return fault("partition", ImmutableMap.of("blocks", ImmutableList.copyOf(blocks)));
    }

    public static FaultWords heal() {
        return fault("heal", "all");
    }

    public static FaultWords lose(Links links, Ratio share) {
        return fault("loss", links.with("p", share));
    }

    public static FaultWords slow(Links links, double factor) {
        return fault("slow", links.with("factor", factor));
    }

    public static FaultWords slow(Links links, Duration by) {
        return fault("slow", links.with("by", by));
    }

    public static FaultWords duplicate(Links links, Ratio share) {
        return fault("duplicate", links.with("p", share));
    }

    public static FaultWords setClock(Who nodes, Duration step) {
        return fault("clock", ImmutableMap.of("node", nodes, "step", step));
    }

    public static Links linksBetween(Who some, Who others) {
        return new Links(ImmutableMap.of("between", ImmutableList.of(some, others)));
    }

    public static Links linksFrom(Who senders, Who receivers) {
        return new Links(ImmutableMap.of("from", senders, "to", receivers));
    }

    public static ActionWords action(String name, Who nodes) {
        return new ActionWords(ImmutableMap.of("do", name, "node", nodes));
    }

    static String yaml(Object value) {
        if (value instanceof Duration duration) {
            return duration(duration);
        } else if (value instanceof Double number) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        } else if (value instanceof Who who) {
            return yaml(who.says());
        } else if (value instanceof Enum<?> constant) {
            return yaml(ValueTypes.word(constant));
        } else if (value instanceof Iterable<?> list) {
            return ImmutableList.copyOf(list).stream()
                    .map(ScenarioWords::yaml)
                    .collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> yaml(entry.getKey()) + ": " + yaml(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return FlowText.scalar(value.toString(), true);
    }

    private static String duration(Duration duration) {
        try {
            return Quantity.DURATION.text(duration.toNanos());
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("a duration is at most 292 years, not " + duration, e);
        }
    }

    private static FaultWords fault(String word, Object value) {
        return new FaultWords(ImmutableMap.of(word, value));
    }

    private static ImmutableMap<String, Object> with(ImmutableMap<String, Object> keys, String key, Object value) {
        return ImmutableMap.<String, Object>builder()
                .putAll(keys)
                .put(key, value)
                .buildKeepingLast();
    }

    public record Ratio(BigDecimal percent) {

        @Override
        public String toString() {
            return percent.stripTrailingZeros().toPlainString() + "%";
        }
    }

    public record Range(Object low, Object high) {

        @Override
        public String toString() {
            return yaml(low) + ".." + yaml(high);
        }
    }

    public record Who(Object says) {}

    public record Links(ImmutableMap<String, Object> keys) {

        private ImmutableMap<String, Object> with(String key, Object value) {
            return ScenarioWords.with(keys, key, value);
        }
    }

    public record LinkWords(ImmutableMap<String, Object> keys) {

        private static final LinkWords NONE = new LinkWords(ImmutableMap.of());

        public LinkWords latency(Duration latency) {
            return with("latency", latency);
        }

        public LinkWords latency(Duration low, Duration high) {
            return with("latency", between(low, high));
        }

        public LinkWords loss(Ratio share) {
            return with("loss", share);
        }

        public LinkWords duplicate(Ratio share) {
            return with("duplicate", share);
        }

        public LinkWords anyOrder() {
            return with("order", "any");
        }

        public LinkWords with(String key, Object value) {
            return new LinkWords(ScenarioWords.with(keys, key, value));
        }
    }

    public record FaultWords(ImmutableMap<String, Object> keys) {

        public FaultWords lasting(Duration duration) {
            return with("for", duration);
        }

        public FaultWords mayBeIdle() {
            return with("may-be-idle", true);
        }

        private FaultWords with(String key, Object value) {
            return new FaultWords(ScenarioWords.with(keys, key, value));
        }
    }

    public record GroupWords(
            String run,
            Optional<Algorithm<?, ?>> algorithm,
            ImmutableMap<String, Object> keys,
            ImmutableMap<String, Object> params) {

        public GroupWords param(Field<?> parameter, Object value) {
            return param(parameter.name(), value);
        }

        public GroupWords param(String parameter, Object value) {
            return new GroupWords(run, algorithm, keys, ScenarioWords.with(params, parameter, value));
        }

        public GroupWords startEvery(Duration every) {
            return with("start", ImmutableMap.of("every", every));
        }

        public GroupWords with(String key, Object value) {
            return new GroupWords(run, algorithm, ScenarioWords.with(keys, key, value), params);
        }
    }

    public record ActionWords(ImmutableMap<String, Object> keys) {

        public ActionWords with(Field<?> argument, Object value) {
            return with(argument.name(), value);
        }

        public ActionWords with(String argument, Object value) {
            return new ActionWords(ScenarioWords.with(keys, argument, value));
        }
    }
}
