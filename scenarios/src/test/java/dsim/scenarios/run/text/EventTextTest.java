package dsim.scenarios.run.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.MessageIdentity;
import dsim.trace.MessagesInFlight;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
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

    /// The oracle is a regular expression. It is asked for every string of up to six of these pieces.
    @Test
    void removesOnlyThePortsOfSimulatedNodes() {
        Pattern node = Pattern.compile("(?<!\\w\\.)\\b([A-Za-z][A-Za-z0-9_-]*):1\\b");
        List<String> pieces = List.of("", "p", "3", "_", "-", ".", " ", ":1");

        for (List<String> parts : Lists.cartesianProduct(Collections.nCopies(6, pieces))) {
            String text = String.join("", parts);
            assertEquals(node.matcher(text).replaceAll("$1"), EventText.readable(text), text);
        }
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
