package dsim.scenarios.show.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.trace.Call;
import dsim.trace.TraceDispatcher;
import dsim.trace.TraceEvent;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveMermaidTest {

    record Announcement() {}

    /// A node sends and closes at once, so no event tells it of a refusal.
    @ParameterizedTest
    @CsvSource({"false, n0-)n1", "true, n0-xn1"})
    void drawsAMessageToAnotherProgramOnceAndCrossesItIfItWasRefused(boolean isRefused, String arrow) {
        SpaceTimeRecorder recorder = SpaceTimeRecorder.live();
        TraceDispatcher events = new TraceDispatcher(ImmutableList.of(recorder));
        Call call = new Call(1, Optional.empty(), Optional.empty());

        events.during(
                Optional.of(call),
                () -> events.emit(
                        TraceEvent.Kind.SEND,
                        5,
                        Address.of("p1", 1),
                        Address.of("127.0.0.1", 4000),
                        new Announcement(),
                        1,
                        8,
                        ""));
        if (isRefused) {
            recorder.onRefused(9, call);
        }

        assertThat(new TextExport(recorder).mermaid().lines().filter(line -> line.contains("Announcement")))
                .singleElement()
                .asString()
                .contains(arrow);
    }
}
