package dsim.algorithms.uppercase;

import dsim.algorithm.LiveObserver;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// Lets `serve uppercase` print a line for each text that it receives.
final class ReceivedTexts implements LiveObserver {

    @Override
    public void on(TraceEvent event) {}

    @Override
    public Optional<String> sentenceAbout(TraceEvent event) {
        return event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Text text
                ? Optional.of(event.peer().name() + " sends: " + text.text())
                : Optional.empty();
    }
}
