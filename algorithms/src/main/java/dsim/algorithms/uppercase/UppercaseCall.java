package dsim.algorithms.uppercase;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.LiveObserver;
import dsim.algorithms.uppercase.Uppercase.ClientConfig;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Asked;
import dsim.algorithms.uppercase.UppercaseObservation.Cut;
import dsim.algorithms.uppercase.UppercaseObservation.Failed;
import dsim.document.Answer;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Value;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// Ends `live uppercase` with the answer, or with the reason why there is none.
final class UppercaseCall implements LiveObserver {

    private final ClientConfig config;
    private Optional<String> answer = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private int missing;
    private boolean isAnswered;

    UppercaseCall(ClientConfig config) {
        this.config = config;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Text part) {
            answer = Optional.of(answer.orElse("") + part.text()); // the time may be over before the server closes
        } else if (event.subject() instanceof UppercaseObservation observation) {
            switch (observation) {
                case Cut cut -> missing = cut.bytes();
                case Answered answered -> onAnswered(answered);
                case Failed failed ->
                    failure = Optional.of("no answer from " + config.server() + ": " + failed.explanation());
                case Asked _ -> {} // the configuration already names the server
            }
        }
    }

    private void onAnswered(Answered answered) {
        answer = Optional.of(answered.text());
        isAnswered = true;
    }

    @Override
    public boolean isDone() {
        return isAnswered || failure.isPresent();
    }

    @Override
    public Optional<String> failure() {
        return isDone() || answer.isPresent()
                ? failure
                : Optional.of("no answer from " + config.server() + " before the time was over");
    }

    @Override
    public ImmutableList<Section> sections() {
        return answer.map(text -> ImmutableList.<Section>of(
                        Facts.topLevel(
                                Facts.fact("answer", text),
                                new Facts.Fact(
                                        "missingBytes",
                                        missing > 0 ? "missing" : "",
                                        new Value.Quantity(missing, 0, "bytes"))),
                        Answer.of(
                                missing > 0
                                        ? "The answer lacks its last " + Numbers.counted(missing, "byte") + "."
                                        : "",
                                "The server answers: " + text)))
                .orElse(ImmutableList.of());
    }
}
