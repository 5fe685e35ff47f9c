package dsim.scenarios.show.narration;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.advice.NamingNarrator;
import dsim.algorithms.lab.Terms;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.run.setup.NodeTable;
import dsim.scenarios.run.text.EventText;
import dsim.scenarios.run.text.FaultText;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Describes the events of one run in sentences: the events of the algorithms, and the faults. It has to see every
/// event.
public final class Narrator {

    private record Voice(AlgorithmDefinition<?, ?, ?> algorithm, Function<TraceEvent, Optional<String>> sentence) {}

    private final Map<Address, Voice> voices = new HashMap<>();
    private final Set<Address> crashed = new HashSet<>();
    private ImmutableList<ImmutableList<Address>> parts = ImmutableList.of();

    /// The faults by the text that their events have.
    private final Map<String, FaultSchedule.Entry> faults = new HashMap<>();

    private final FaultText words;
    private final Terms terms;

    public Narrator(Scenario scenario) {
        this.words = new FaultText(scenario);
        this.terms = Labs.termsOf(scenario);
        scenario.withDrawnFaults().faults().entries().forEach(fault -> faults.put(fault.text(), fault));
        for (AlgorithmDefinition<?, ?, ?> algorithm : scenario.algorithms()) {
            Voice voice = new Voice(algorithm, algorithm.hasNarrator() ? algorithm.narrator() : Narrator::emitted);
            if (voice.sentence() instanceof NamingNarrator naming) {
                naming.learnIdentities(NodeTable.of(scenario).identitiesOf(algorithm));
            }
            scenario.groupsThatRun(algorithm).stream()
                    .flatMap(group -> group.addresses().stream())
                    .forEach(node -> voices.put(node, voice));
        }
    }

    private static Optional<String> emitted(TraceEvent event) {
        return event.kind() == TraceEvent.Kind.OBSERVATION
                ? Optional.of(event.node().host() + " emits " + EventText.of(event.subject()))
                : Optional.empty();
    }

    /// The lab's terms, which follow the events that [#steps] reads.
    public Terms terms() {
        return terms;
    }

    /// Like [#sentence], but an exercise gets the steps of its working, of which an event may complete several.
    public List<String> steps(TraceEvent event) {
        Optional<String> usual = sentence(event);
        return terms.steps(event).orElse(usual.isPresent() ? List.of(usual.get()) : List.of());
    }

    /// The sentence about the next event, without a full stop; empty if there is nothing to say.
    public Optional<String> sentence(TraceEvent event) {
        return switch (event.kind()) {
            case FAULT -> ofNetwork(event);
            case FAULT_END -> ofNetwork(event).map(fault -> "this fault ends: " + fault);
            default -> ofNode(event);
        };
    }

    private Optional<String> ofNode(TraceEvent event) {
        Voice voice = voices.get(event.node());
        if (voice == null) {
            return Optional.empty();
        }
        Optional<String> usual = ofHost(event);
        Optional<String> own = voice.sentence().apply(event);
        return own.isPresent() ? own : usual;
    }

    /// Receives the [nodes][dsim.trace.TraceSink#onPartsOfFault] that the fault of the next event has hit.
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        this.parts = parts;
    }

    /// Lines below the sentence about an event.
    public ImmutableList<String> details(TraceEvent event) {
        Voice voice = voices.get(event.node());
        return voice == null ? ImmutableList.of() : voice.algorithm().details(event);
    }

    private Optional<String> ofHost(TraceEvent event) {
        String node = terms.nameOf(event.node());
        return switch (event.kind()) {
            case CRASH -> {
                crashed.add(event.node());
                yield Optional.of(node + " "
                        + (event.subject() instanceof FaultKind cause ? cause : FaultKind.CRASH).presentTense());
            }
            case START ->
                crashed.remove(event.node())
                        ? Optional.of(node + " " + FaultKind.RESTART.presentTense())
                        : Optional.empty();
            case PAUSE -> Optional.of(node + " " + FaultKind.PAUSE.presentTense());
            case RESUME -> Optional.of(node + " resumes");
            default -> Optional.empty();
        };
    }

    /// Faults of nodes are described by the events of the nodes. A duration is left out, since the end is an event too.
    private Optional<String> ofNetwork(TraceEvent event) {
        return Optional.ofNullable(faults.get(event.subject().toString()))
                .filter(entry -> entry.fault().kind().scope() != FaultKind.Scope.NODES
                        || entry.fault().kind().effect() == FaultKind.Effect.STEPS_CLOCKS)
                .map(entry -> words.of(
                        new FaultSchedule.Entry(entry.at(), Optional.empty(), entry.fault(), true, entry.text()),
                        parts));
    }
}
