package dsim.algorithms.election.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The cost of a Bully election does not depend on the order in which its nodes send their messages.
class ElectionMessagesOrderTest {

    private static final int SEEDS = 500;

    private record Send(int from, int to, String type) {}

    /// The lowest of n nodes starts: n(n − 1)/2 questions, as many answers, and n − 1 announcements make n² − 1.
    @ParameterizedTest
    @CsvSource({
        "3, HERE, 0",
        "4, HERE, 0",
        "5, HERE, 0",
        "9, HERE, 0",
        "3, ALIVE, 0",
        "5, OK, 3",
        "3, HERE, 3",
        "5, HERE, 3"
    })
    @Tag("proof")
    void countsEachAnswer(int n, String answer, int heartbeats) {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertEquals(OptionalDouble.of(n * n - 1), cost(n, answer, "VICTORY", heartbeats, seed), "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, HERE", "5, HERE", "3, OK", "5, OK"})
    @Tag("proof")
    void givesNoPartOfTheCostIfTheAnnouncementIsUnknown(int n, String answer) {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertEquals(OptionalDouble.empty(), cost(n, answer, "CHIEF", 0, seed), "seed " + seed);
        }
    }

    /// Sends the messages in a random order in which each message follows its cause. Then the leader sends heartbeats.
    private static OptionalDouble cost(int n, String answer, String announcement, int heartbeats, int seed) {
        ElectionMessages metric = new ElectionMessages(GroupMessage.COUNTED, ImmutableMap.of());
        Random random = new Random(seed);
        Set<Integer> started = new HashSet<>();
        List<Send> ready = new ArrayList<>(election(1, n, announcement));
        while (!ready.isEmpty()) {
            Send send = ready.remove(random.nextInt(ready.size()));
            metric.on(event(send));
            if (send.type().equals("ELECTION")) {
                metric.on(event(TraceEvent.Kind.DELIVER, send.to(), send.from(), send.type()));
                ready.add(new Send(send.to(), send.from(), answer));
                if (started.add(send.to())) {
                    ready.addAll(election(send.to(), n, announcement));
                }
            }
        }
        for (int i = 0; i < heartbeats; i++) {
            election(n, n, "BEAT").forEach(send -> metric.on(event(send)));
        }
        return metric.doubts().isEmpty() ? metric.measurement().value() : OptionalDouble.empty();
    }

    private static List<Send> election(int node, int n, String announcement) {
        List<Send> sends = new ArrayList<>();
        for (int other = 1; other <= n; other++) {
            if (other > node) {
                sends.add(new Send(node, other, "ELECTION"));
            } else if (other < node && node == n) {
                sends.add(new Send(node, other, announcement));
            }
        }
        return sends;
    }

    private static TraceEvent event(Send send) {
        return event(TraceEvent.Kind.SEND, send.from(), send.to(), send.type());
    }

    private static TraceEvent event(TraceEvent.Kind kind, int node, int peer, String type) {
        Payload message = new Payload(type, type, ByteString.empty(), true);
        return new TraceEvent().set(kind, 0, Address.of("p" + node, 1), Address.of("p" + peer, 1), message, 1, 0, "");
    }
}
