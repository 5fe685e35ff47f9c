package dsim.algorithms.clocks.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Poll;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Refusal;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Report;
import dsim.algorithms.clocks.protocol.BerkeleyNode.Timer;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The second of three nodes, alone. */
class BerkeleyNodeTest {

    private static final Address FIRST = Address.of("n1", 1);
    private static final Address SELF = Address.of("n2", 1);
    private static final Address THIRD = Address.of("n3", 1);
    private static final BerkeleyNode.Config CONFIG = new BerkeleyNode.Config(
            Optional.empty(), Duration.ofSeconds(10), Duration.ofHours(1), Duration.ofSeconds(1), 0, Adjustment.STEP);

    private final RecordingContext<BerkeleyMessage, Timer> context = new RecordingContext<>(SELF);
    private final BerkeleyNode node = new BerkeleyNode(
            new GroupContext<>(
                    "n", CONFIG, ImmutableMap.of("n", ImmutableList.of(FIRST, SELF, THIRD)), ImmutableMap.of()),
            context);

    private void becomeCandidate() {
        node.onStart();
        node.onTimer(context.runOut(Timer.MASTER_TIMEOUT));
    }

    private void becomeMaster() {
        becomeCandidate();
        node.onTimer(context.runOut(Timer.CANDIDACY_OVER));
        context.take();
    }

    @Test
    void givesWayToAnEarlierMaster() {
        becomeMaster();

        node.onMessage(FIRST, new Poll(7));

        assertEquals(List.of(new Sent(FIRST, new Report(7, context.now()))), context.take(Sent.class));
        assertEquals(
                Set.of(Timer.SAMPLE, Timer.MASTER_TIMEOUT), context.timers().keySet());
    }

    @Test
    void refusesALaterMaster() {
        becomeMaster();

        node.onMessage(THIRD, new Poll(7));

        assertEquals(List.of(new Sent(THIRD, new Refusal())), context.take());
        assertEquals(
                Set.of(Timer.SAMPLE, Timer.ROUND, Timer.ANSWER_TIMEOUT),
                context.timers().keySet());
    }
}
