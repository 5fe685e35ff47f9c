package dsim.scenarios.diagram;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Algorithm;
import dsim.scenarios.compile.FaultType;
import dsim.scenarios.model.Scenario;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes the events of one run in sentences: those of the algorithms, and the faults. It has to see every event. */
public final class Narrator {

    private record Voice(Algorithm<?, ?, ?> algorithm, Function<TraceEvent, Optional<String>> sentence) {}

    private final Map<Address, Voice> voices = new HashMap<>();
    private final Set<Address> crashed = new HashSet<>();

    public Narrator(Scenario scenario) {
        for (Algorithm<?, ?, ?> algorithm : scenario.algorithms()) {
            Voice voice = new Voice(algorithm, algorithm.narrator());
            scenario.groupsThatRun(algorithm).stream()
                    .flatMap(group -> group.addresses().stream())
                    .forEach(node -> voices.put(node, voice));
        }
    }

    /** The sentence about the next event, without a full stop; empty if there is nothing to say. */
    public Optional<String> sentence(TraceEvent event) {
        return switch (event.kind()) {
            case FAULT -> ofNetwork(event, " begins");
            case FAULT_END -> ofNetwork(event, " is over");
            default ->
                Optional.ofNullable(voices.get(event.node())).flatMap(voice -> {
                    Optional<String> usual = ofHost(event);
                    return voice.sentence().apply(event).or(() -> usual);
                });
        };
    }

    /** Lines below the sentence about an event. */
    public ImmutableList<String> details(TraceEvent event) {
        Voice voice = voices.get(event.node());
        return voice == null ? ImmutableList.of() : voice.algorithm().details(event);
    }

    private Optional<String> ofHost(TraceEvent event) {
        String node = event.node().host();
        return switch (event.kind()) {
            case CRASH -> {
                crashed.add(event.node());
                yield Optional.of(node + " crashes");
            }
            case START -> crashed.remove(event.node()) ? Optional.of(node + " restarts") : Optional.empty();
            case PAUSE -> Optional.of(node + " pauses");
            case RESUME -> Optional.of(node + " resumes");
            default -> Optional.empty();
        };
    }

    /** Faults of nodes are described by the events of the nodes. */
    private static Optional<String> ofNetwork(TraceEvent event, String how) {
        String text = event.subject().toString();
        boolean isOfNodes = Stream.of(FaultType.CRASH, FaultType.RESTART, FaultType.PAUSE)
                .anyMatch(word -> text.startsWith(word + " "));
        return isOfNodes ? Optional.empty() : Optional.of(text + how);
    }
}
