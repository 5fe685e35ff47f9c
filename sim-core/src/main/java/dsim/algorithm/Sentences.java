package dsim.algorithm;

import dsim.actor.Observation;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Describes observations in sentences, each type in its own way. Other events are not described.
public final class Sentences implements Function<TraceEvent, Optional<String>> {
    private final Map<Class<?>, BiFunction<String, Object, String>> byType = new HashMap<>();

    /// Describes the observations of a type.
    ///
    /// @param sentence makes a sentence, without a full stop, from the name of the node and the observation; may be
    ///     empty
    public <O extends Observation> Sentences on(Class<O> type, BiFunction<String, O, String> sentence) {
        byType.put(type, (node, observation) -> sentence.apply(node, type.cast(observation)));
        return this;
    }

    @Override
    public Optional<String> apply(TraceEvent event) {
        return event.kind() != TraceEvent.Kind.OBSERVATION
                ? Optional.empty()
                : Optional.ofNullable(byType.get(event.subject().getClass()))
                        .map(sentence -> sentence.apply(event.node().host(), event.subject()))
                        .filter(sentence -> !sentence.isEmpty());
    }
}
