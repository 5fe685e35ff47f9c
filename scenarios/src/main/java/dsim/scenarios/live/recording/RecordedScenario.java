package dsim.scenarios.live.recording;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.LiveModel;
import dsim.document.Answer;
import dsim.scenarios.compile.RemovedChecks;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.plan.RealTcp;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes a scenario that is a model of a recorded live run. It has to see all events of the recording first.
public final class RecordedScenario implements TraceSink {

    /// The simulated nodes notice a crash at another time than the live ones did, so the model runs longer.
    private static final Duration TAIL = Duration.ofSeconds(25);

    private final Recording recording;
    private final Scenario scenario;
    private final Tree.Mapping definition;
    private final Optional<LiveModel> model;

    /// The latest message that a node sent to a peer, by the pair of their addresses.
    private final Map<List<Address>, TraceEvent> lastSent = new HashMap<>();

    /// The latest answer of each node on a TCP connection, whose other end has a port that names no node.
    private final Map<Address, TraceEvent> lastSentToCaller = new HashMap<>();

    private final List<Long> latencies = new ArrayList<>();

    /// Creates the scenario of a recording.
    ///
    /// @param model describes the other programs; empty for `live run`, which has none
    public RecordedScenario(Recording recording, Scenario scenario, Optional<LiveModel> model) {
        this.scenario = scenario;
        this.recording = recording;
        this.model = model;
        definition = (Tree.Mapping) parse(recording.plan().definition());
    }

    private static Tree parse(String yaml) {
        return YamlText.read(Source.java("recording", yaml), new Diagnostics()).orElseThrow();
    }

    /// A message between two recorded nodes gives a latency, and an answer of another program a round trip.
    @Override
    public void on(TraceEvent event) {
        model.ifPresent(others -> others.on(event));
        if (event.kind() == TraceEvent.Kind.SEND) {
            TraceEvent sent = event.copy();
            lastSent.put(List.of(event.node(), event.peer()), sent);
            if (!isRecorded(event.peer())) {
                lastSentToCaller.put(event.node(), sent);
            }
        } else if (event.kind() == TraceEvent.Kind.DELIVER && isRecorded(event.peer())) {
            Stream.concat(
                            Stream.ofNullable(lastSent.remove(List.of(event.peer(), event.node()))),
                            Stream.ofNullable(lastSentToCaller.get(event.peer())))
                    .filter(sent -> sent.subject().equals(event.subject()))
                    .mapToLong(sent -> event.timeNanos() - sent.timeNanos())
                    .min()
                    .ifPresent(latencies::add);
        } else if (event.kind() == TraceEvent.Kind.DELIVER && model.isPresent()) {
            Optional.ofNullable(lastSent.remove(List.of(event.node(), event.peer())))
                    .filter(sent -> model.get().isAnswer(sent.subject(), event.subject()))
                    .ifPresent(sent -> latencies.add(
                            (event.timeNanos() - sent.timeNanos()) / model.get().crossingsPerAnswer()));
        }
    }

    private boolean isRecorded(Address node) {
        return recording.addresses().containsKey(node.host());
    }

    /// See [LiveModel#isFull].
    public boolean isFull() {
        return model.filter(LiveModel::isFull).isPresent();
    }

    /// The parts that the scenario adds to the recorded nodes.
    ///
    /// @throws IllegalArgumentException with the reason if the recording has too little for a scenario
    public LiveModel.Parts parts(RunResult live) {
        return model.map(LiveModel::parts).orElseGet(() -> ofLiveRun(live));
    }

    /// Sentences on all that the scenario leaves out.
    public static ImmutableList<String> omitted(LiveModel.Parts parts) {
        return ImmutableList.<String>builder()
                .add("Lost messages, the speed of the machines and the exact order of events.")
                .addAll(parts.omitted())
                .build();
    }

    /// The text of the scenario.
    ///
    /// @param lasted the duration of the live run
    public String text(LiveModel.Parts parts, Duration lasted) {
        Duration stop = lasted.plus(parts.lead()).plus(parts.faults().isEmpty() ? Duration.ofMillis(1) : TAIL);
        List<String> lines = new ArrayList<>();
        lines.add("# A model of a recorded live run, not its replay. What could not be carried over:");
        omitted(parts).forEach(sentence -> lines.add("# - " + sentence));
        lines.add("format: 1");
        lines.add("seed: " + FlowText.of(definition.value("seed").orElseThrow()));
        lines.add("stop: "
                + (recording.plan().isAsPlanned()
                        ? FlowText.of(definition.value("stop").orElseThrow())
                        : "{at: " + stop.toMillis() + "ms}"));
        lines.add(network());
        lines.add("nodes:");
        ((Tree.Mapping) definition.value("nodes").orElseThrow())
                .entries()
                .forEach((name, group) -> lines.addAll(group(name, (Tree.Mapping) group.value(), parts)));
        parts.nodes().forEach(node -> lines.add("  " + node.replace("\n", "\n  ")));
        lines.addAll(list("faults", parts.faults()));
        if (recording.plan().isAsPlanned()) {
            for (String key : List.of("faults", "chaos", "workload")) {
                definition.value(key).ifPresent(value -> lines.add(key + ": " + FlowText.of(value)));
            }
        }
        lines.addAll(list("expect", parts.expect()));
        lines.addAll(list("measure", recording.plan().entries("measure")));
        return String.join("\n", lines) + "\n";
    }

    private LiveModel.Parts ofLiveRun(RunResult live) {
        ImmutableList<String> written = recording.plan().entries("expect");
        ImmutableList<String> kept = IntStream.range(0, written.size())
                .filter(check -> keeps(check, written.get(check), live))
                .mapToObj(written::get)
                .collect(ImmutableList.toImmutableList());
        Answer omitted = Answer.of(
                recording.plan().hasNetwork()
                        ? ""
                        : "The network and the bandwidths of the first scenario, which this live run has not applied.",
                recording.plan().placement().isPresent()
                        ? "When the other processes ran, and the delays to them. The model runs all nodes."
                        : "",
                recording.plan().isAsPlanned()
                        ? ""
                        : "The faults, clocks and workload of the first scenario, which this live run has ignored.",
                kept.size() == written.size()
                        ? ""
                        : "The checks that need the network or the plan of the first scenario.");
        return new LiveModel.Parts(
                Duration.ZERO, ImmutableMap.of(), ImmutableList.of(), ImmutableList.of(), kept, omitted.sentences());
    }

    /// A check stays only together with what it needs. A check that holds as written needs the whole scenario. A check
    /// that waits for something may need the plan, unless the live run has passed it without the plan.
    private boolean keeps(int check, String text, RunResult live) {
        LivePlan plan = recording.plan();
        if (RemovedChecks.isMarked(parse(text))) {
            return plan.isAsPlanned() && plan.hasNetwork();
        } else if (RealTcp.needsNetwork(scenario.claims().get(check))) {
            return plan.hasNetwork();
        }
        boolean wasTested = check < live.scenario().claims().size()
                && !live.verdicts().get(check).isVacuous();
        ExpectationSpec claim = scenario.claims().get(check);
        return plan.isAsPlanned()
                || claim.isOfSafety()
                || (wasTested && !plan.checksOfFaults(scenario).contains(text));
    }

    private String network() {
        if (recording.plan().hasNetwork()) {
            return "network: " + FlowText.of(definition.value("network").orElseThrow());
        } else if (latencies.isEmpty()) {
            return "network: {preset: lan}   # the recording has no round trip";
        }
        Collections.sort(latencies);
        return "network: {latency: " + quartile(1) + ".." + quartile(3) + "}   # the middle half of " + latencies.size()
                + " measured delays, one way";
    }

    private String quartile(int number) {
        return Math.max(1, latencies.get((latencies.size() - 1) * number / 4) / 1000) + "us";
    }

    /// A recorded group. Further nodes may refer to its parameters as `*params`.
    private List<String> group(String name, Tree.Mapping group, LiveModel.Parts parts) {
        if (!recording.plan().isAsPlanned()) {
            group.remove("clock");
        }
        if (!recording.plan().hasNetwork()) {
            ImmutableList.of("up", "down").forEach(group::remove);
        }
        if (!parts.lead().isZero()) {
            group.put("start", group.place(), parse("{at: " + parts.lead().toMillis() + "ms}"));
        }
        parts.keys().forEach((path, value) -> {
            List<String> keys = Splitter.on('.').splitToList(path);
            Tree.Mapping parent = keys.size() == 1
                    ? group
                    : (Tree.Mapping) group.value(keys.getFirst()).orElseThrow();
            if (value.isEmpty()) {
                parent.remove(keys.getLast());
            } else {
                parent.put(keys.getLast(), group.place(), parse(value));
            }
        });
        List<String> lines = new ArrayList<>(List.of("  " + name + ":"));
        group.entries()
                .forEach((key, entry) -> lines.add("    " + key + ": "
                        + (key.equals("params") && model.isPresent() ? "&params " : "") + FlowText.of(entry.value())));
        return lines;
    }

    private static List<String> list(String key, List<String> items) {
        return items.isEmpty() ? List.of() : List.of(key + ":\n  - " + String.join("\n  - ", items));
    }
}
