package dsim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.codec.RecordTransport;
import dsim.random.Seed;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The timers of a host whose thread has more to do than it can.
class BusyHostIT {

    private record Word(String text) {
        static final Word QUESTION = new Word("question");
        static final Word ANSWER = new Word("answer");
        static final Word TIMEOUT = new Word("timeout");
    }

    /// Asks a peer at its start, with a timer that is due before the peer has read the questions. It answers any
    /// question.
    private record Asker(Context<Word, Word> context, Address peer, int questions, Word reply)
            implements Actor<Word, Word> {

        @Override
        public void onStart() {
            IntStream.range(0, questions).forEach(_ -> context.send(peer, Word.QUESTION));
            context.setTimer(Word.TIMEOUT, Duration.ZERO);
        }

        @Override
        public void onMessage(Address from, Word message) {
            if (message.equals(Word.QUESTION)) {
                context.send(from, reply);
            }
        }

        @Override
        public void onTimer(Word timer) {}
    }

    /// The messages that two nodes have received when the first timer fires.
    private static List<Object> receivedBeforeTimeout(int questions, Word reply) throws EndpointException {
        List<Object> received = new ArrayList<>();
        List<LiveHost> running = new ArrayList<>();
        try (LiveHost host = LiveHost.open(Seed.of(1), event -> {
            if (event.kind() == TraceEvent.Kind.DELIVER) {
                received.add(event.subject());
            } else if (event.kind() == TraceEvent.Kind.TIMER) {
                running.forEach(LiveHost::stop);
            }
        })) {
            running.add(host);
            Address a = host.listen(
                    "a", Address.of("127.0.0.1", 0), RecordTransport.datagram(Word.class), Patience.DEADLINES);
            Address b = host.listen(
                    "b", Address.of("127.0.0.1", 0), RecordTransport.datagram(Word.class), Patience.DEADLINES);
            host.<Word, Word>assign("a", context -> new Asker(context, b, questions, reply), Duration.ZERO);
            host.<Word, Word>assign("b", context -> new Asker(context, a, 0, reply), Duration.ZERO);
            assertEquals(LiveSummary.Reason.STOPPED, host.run(Patience.RUN).reason());
        }
        return received;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 64, 150})
    void waitForAnswersThatOnlyTheHostHasDelayed(int questions) throws EndpointException {
        assertEquals(questions, Collections.frequency(receivedBeforeTimeout(questions, Word.ANSWER), Word.ANSWER));
    }

    @Test
    void fireDuringAnEndlessFlood() throws EndpointException {
        assertTrue(receivedBeforeTimeout(100, Word.QUESTION).size() > 100);
    }
}
