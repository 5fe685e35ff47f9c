package dsim.algorithm.advice;

import dsim.algorithm.LiveObserver;
import dsim.trace.TraceEvent;
import java.util.Optional;
import java.util.function.Function;

/// The observer of a live server that prints a line for each client. A simulation needs no such lines, because it
/// narrates the clients.
///
/// @param kind whether a line is printed when the server receives a message, or when it sends one
/// @param type the messages that get a line
/// @param predicate the words after the client's address, without a full stop
public record ServerLog<M>(TraceEvent.Kind kind, Class<M> type, Function<M, String> predicate) implements LiveObserver {

    @Override
    public Optional<String> sentenceAbout(TraceEvent event) {
        return event.kind() == kind && type.isInstance(event.subject())
                ? Optional.of(event.peer().name() + " " + predicate.apply(type.cast(event.subject())))
                : Optional.empty();
    }

    @Override
    public void on(TraceEvent event) {}
}
