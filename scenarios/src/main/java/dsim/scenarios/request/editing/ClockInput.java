package dsim.scenarios.request.editing;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import dsim.algorithms.lab.Input.Places;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.request.OptionErrors;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Setting;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.TreePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads all uses of `--clock`. Each use names nodes, or lists all clocks. Each value is an offset or a
/// [time of day][TimesOfDay].
final class ClockInput {

    static final String LATENCY = "network.latency";

    private static final Pattern OFFSET = Pattern.compile("(?:([\\w-]+)=)?([+-]?[0-9.]+ ?(?:[num]?s|min|h))");

    private final Request request;
    private final List<String> nodes;
    private final List<Setting> offsets = new ArrayList<>();
    private final Map<String, Duration> timesOfDay = new LinkedHashMap<>();
    private final List<String> writtenTimes = new ArrayList<>();
    private final Map<String, Edit.Given> uses = new LinkedHashMap<>();

    /// The request has the nodes of a list already, and the parameters of the command line.
    ClockInput(Request request) {
        this.request = request;
        this.nodes = List.copyOf(request.tree().mappingsIn("nodes").keySet());
    }

    /// Whether a use lists all clocks, instead of naming nodes.
    static boolean isList(Edit.Given given) {
        return !given.value().contains("=");
    }

    /// Whether a value is one duration, and not a range or a list.
    static boolean isDuration(String value) {
        return OFFSET.matcher(value).matches() && !value.contains("..");
    }

    static List<String> items(Edit.Given list) {
        return Splitter.on(',').trimResults().splitToList(list.value());
    }

    /// The node of a clock that is written as `NODE=VALUE`.
    static String nodeOf(String clock) {
        return clock.split("=", 2)[0];
    }

    /// Whether a clock, with or without its node, is given as a time of day.
    static boolean showsTimeOfDay(String clock) {
        return TimesOfDay.isMeant(clock.substring(clock.indexOf('=') + 1));
    }

    /// The clocks of a use, each as `NODE=VALUE`.
    static List<String> namedClocks(Edit.Given given, List<String> nodes) {
        if (!isList(given)) {
            return Splitter.onPattern(",(?=[\\w-]+=)").splitToList(given.value());
        }
        List<String> values = items(given);
        return IntStream.range(0, Math.min(nodes.size(), values.size()))
                .mapToObj(i -> nodes.get(i) + "=" + values.get(i))
                .toList();
    }

    /// Reads one use. Throws an `IllegalArgumentException` if it is malformed.
    void add(Edit.Given given) {
        checkArgument(!isList(given) || uses.isEmpty(), "a list gives all clocks, so it must come first");
        for (String clock : namedClocks(given, nodes)) {
            checkArgument(
                    isList(given) || clock.matches("[\\w-]+=[^=]+"), "expected a node and its time, as NODE=TIME");
            String[] parts = clock.split("=", 2);
            add(given, parts[0], parts[1]);
        }
    }

    private void add(Edit.Given given, String node, String value) {
        checkArgument(uses.put(node, given) == null, "the clock of %s is given twice", node);
        if (TimesOfDay.isMeant(value)) {
            checkArgument(nodes.contains(node), "unknown node '%s'. Available: %s", node, String.join(", ", nodes));
            timesOfDay.put(node, TimesOfDay.parse(value));
            writtenTimes.add(value);
        } else {
            offsets.add(new Setting(given, ImmutableList.of(pathOf(node)), InputOptions.values(value)));
        }
    }

    static String pathOf(String node) {
        return "nodes." + node + ".clock.offset";
    }

    /// The settings of all uses.
    ///
    /// @param latency the value of `--latency`
    /// @param parameters the settings of parameters, including the values that a sweep varies
    /// @throws IllegalArgumentException if times of day do not suit the other options
    List<Setting> settings(Optional<String> latency, List<Setting> parameters) {
        Edit.Given first = uses.values().iterator().next();
        boolean isExercise = !timesOfDay.isEmpty() || isList(first);
        boolean hasNoDelay = isExercise && latency.isEmpty() && hasShippedNetwork(request); // as textbooks assume
        checkArgument(
                !(hasNoDelay && hasLeastDelay(parameters)),
                "with min-delay, the answer needs the round trip. Add half of it as --latency, such as --latency 20ms");
        List<Setting> settings = new ArrayList<>(hasNoDelay ? List.of(Setting.of(first, LATENCY, "0s")) : List.of());
        Set<String> relative = new HashSet<>(uses.keySet());
        savedSampleOffsets(first.option()).forEach((node, offset) -> {
            relative.add(node);
            offsets.add(Setting.of(first, pathOf(node), offset));
        });
        if (!timesOfDay.isEmpty()) {
            checkArgument(
                    offsets.stream().allMatch(offset -> offset.values().size() == 1),
                    "a sweep over offsets cannot be combined with times of day");
            Duration delay = hasNoDelay ? Duration.ZERO : fixed(latency);
            Scenario scenario = request.with(Setting.fixed(offsets)).valid().orThrow();
            TimesOfDay.offsets(scenario.groups(), timesOfDay, relative, delay)
                    .forEach((node, offset) ->
                            settings.add(Setting.of(uses.getOrDefault(node, first), pathOf(node), offset)));
        }
        for (Setting offset : offsets) {
            if (settings.stream().noneMatch(offset::overlaps)) { // else it now counts from a time of day
                settings.add(offset);
            }
        }
        settings.addAll(origins(first));
        return settings;
    }

    /// In a saved scenario, the clocks that the user has not given have moved with the first time of day. Returns their
    /// offsets from that time, so that they can follow it again.
    private Map<String, String> savedSampleOffsets(String option) {
        List<String> timed = new ArrayList<>();
        List<String> samples = new ArrayList<>();
        for (String node : nodes) {
            Optional<Edit.Given> use = Streams.findLast(
                            request.allEdits().stream().filter(edit -> TreePath.contains(edit.path(), pathOf(node))))
                    .map(Edit::given)
                    .filter(given -> given.option().equals(option));
            Optional<String> typed = use.stream()
                    .flatMap(given -> namedClocks(given, nodes).stream())
                    .filter(clock -> nodeOf(clock).equals(node))
                    .findFirst();
            if (typed.filter(ClockInput::showsTimeOfDay).isPresent()) {
                timed.add(node);
            } else if (use.isPresent() && !uses.containsKey(node)) {
                samples.add(node);
            }
        }
        return timed.isEmpty() || samples.isEmpty()
                ? ImmutableMap.of()
                : TimesOfDay.offsetsFrom(
                        timed.getFirst(),
                        samples,
                        request.unchanged().read().orThrow().groups());
    }

    /// Records for the lab's terms which clocks the user has given. A saved run keeps the clocks of its earlier
    /// command.
    private List<Setting> origins(Edit.Given first) {
        Set<String> recording = new HashSet<>();
        Labs.inputs(first.option()).forEach(input -> recording.addAll(((Places.Clocks) input.places()).recording()));
        List<Setting> origins = new ArrayList<>();
        request.tree().mappingsIn("nodes").forEach((name, group) -> {
            boolean isGiven = uses.containsKey(name);
            if (recording.contains(InputOptions.algorithm(group))
                    && (isGiven
                            || InputOptions.parameter(group, Places.Clocks.RECORDED_IN)
                                    .isEmpty())) {
                origins.add(Setting.of(
                        uses.getOrDefault(name, first),
                        "nodes." + name + ".params." + Places.Clocks.RECORDED_IN,
                        isGiven ? "user" : "sample"));
            }
        });
        return origins;
    }

    /// Throws an `IllegalArgumentException` if the times of day may be the readings of clock faces.
    void refuseClockFaces() {
        checkArgument(
                !TimesOfDay.mayBeClockFaces(writtenTimes),
                "these times are closer on a 12-hour dial than on a 24-hour clock, so they have two meanings. Add am or pm"
                        + " to each time, such as 12:55pm,1:05pm");
    }

    /// Says so if a use has a valid offset. An invalid use gets only its refusal.
    static Optional<String> noteOn(Edit.Given use, Set<String> nodes) {
        return items(use).stream()
                .map(OFFSET::matcher)
                .filter(item -> item.matches() && (item.group(1) == null || nodes.contains(item.group(1))))
                .findFirst()
                .map(item -> "--clock takes " + item.group(2)
                        + " as an offset: how far the clock is ahead. A time of day has a colon, as in 3:25");
    }

    /// Whether a client assumes that messages take some time, which a network without delay would refute.
    private boolean hasLeastDelay(List<Setting> parameters) {
        Stream<String> fixed = request.tree().mappingsIn("nodes").values().stream()
                .flatMap(group -> group.text("params", "min-delay").stream());
        Stream<String> varied = parameters.stream()
                .filter(parameter -> parameter.given().option().equals("--min-delay"))
                .flatMap(parameter -> parameter.values().stream())
                .filter(ClockInput::isDuration); // the sweep reports an invalid value
        return Stream.concat(fixed, varied)
                .anyMatch(delay -> !ValueTypes.DURATION.parse(delay).isZero());
    }

    /// Whether an option sets this path only because exercises with clocks assume a delay of zero.
    static boolean isAssumedDelay(Edit.Given given, String path) {
        return given.option().equals("--clock") && path.equals(LATENCY);
    }

    static boolean hasShippedNetwork(Request request) {
        return request.source().setAside().isShipped()
                && request.allEdits().stream()
                        .noneMatch(edit -> edit.isWithin("network") && !isAssumedDelay(edit.given(), edit.path()));
    }

    /// The delay that `--latency` gives, or else the scenario. A list of delays is wrong whatever the clocks show.
    private Duration fixed(Optional<String> latency) {
        try {
            return ValueTypes.DURATION.parse(
                    latency.or(() -> request.tree().text("network", "latency")).orElse(""));
        } catch (IllegalArgumentException _) {
            Edit.Given blamed = latency.filter(value -> value.contains(","))
                    .map(value -> new Edit.Given(ShortOption.LATENCY.flag(), value))
                    .orElseGet(() -> uses.values().iterator().next());
            throw OptionErrors.refusal(
                    request, List.of(blamed), "a time of day needs one fixed delay, such as --latency 10ms");
        }
    }
}
