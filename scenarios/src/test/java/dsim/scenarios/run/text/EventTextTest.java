package dsim.scenarios.run.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.MessageIdentity;
import dsim.trace.MessagesInFlight;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventTextTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Claim[other=p1:1, bound=Optional[PT0.0001S], next=Optional.empty] | Claim[other=p1, bound=100us, next=none]
            Found[peer=Optional[Peer[id=7, keys=[1, 2]]], wait=PT-1.5S]       | Found[peer=Peer[id=7, keys=[1, 2]], wait=-1.5s]
            Vote[from=Optional.of(n1 (7)), shape=Optional.empty()]            | Vote[from=n1 (7), shape=none]
            Text[PT1S1S, PTS, Optional[, ]]]                                  | Text[PT1S1S, PTS, , ]]
            """)
    void isReadable(String subject, String readable) {
        assertEquals(readable, EventText.readable(subject));
    }

    /** All events of a message name it as a fault does, also those of its second copy. */
    @Test
    void identifiesMessages() {
        List<String> lines = new ArrayList<>();
        List<TraceEvent.Kind> kinds = new ArrayList<>();
        MessagesInFlight messages = new MessagesInFlight();

        ScenarioRun.of(
                new ScenarioReader(AlgorithmRegistry.ofClassPath())
                        .read(
                                "test",
                                "stop: {at: 1s}\nnetwork: {duplicate: 100%}\n"
                                        + "nodes: {p: {run: bully, count: 2, params: {probe-every: never}}}")
                        .orThrow(),
                event -> {
                    Optional<MessageIdentity> message = messages.next(event);
                    if (message.toString().contains("Coordinator#1")) {
                        lines.add(EventText.columns(event, message));
                        kinds.add(event.kind());
                    }
                });

        assertTrue(lines.stream().allMatch(line -> line.contains("p2->p1 Coordinator#1 leader=2")), lines::toString);
        assertEquals(
                ImmutableList.of(
                        TraceEvent.Kind.SEND,
                        TraceEvent.Kind.DUPLICATE,
                        TraceEvent.Kind.DELIVER,
                        TraceEvent.Kind.DELIVER),
                kinds);
    }
}
