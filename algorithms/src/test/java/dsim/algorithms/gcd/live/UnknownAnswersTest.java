package dsim.algorithms.gcd.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class UnknownAnswersTest {

    private final UnknownAnswers answers = new UnknownAnswers();

    private void exchange(String peer, GroupMessage question, GroupMessage answer) {
        Address self = Address.of("p1", 1);
        answers.on(new TraceEvent().set(TraceEvent.Kind.SEND, 0, self, Address.of(peer, 1), question, 1, 0, ""));
        answers.on(new TraceEvent().set(TraceEvent.Kind.DELIVER, 0, self, Address.of(peer, 1), answer, 2, 0, ""));
    }

    @Test
    void areNamedOnlyIfAnOkWasDue() {
        exchange("polite", new GroupMessage.Hello(), new GroupMessage.Reply("welcome", true));
        exchange("usual", new GroupMessage.Probe(), new GroupMessage.ProbeAnswer());
        exchange("odd", new GroupMessage.Probe(), new GroupMessage.Reply("ALIVE", true));

        assertEquals(1, answers.warnings().size());
        assertTrue(
                answers.warnings().getFirst().matches(".* odd .*ALIVE.*"),
                answers.warnings().toString());
    }
}
