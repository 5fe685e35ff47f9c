package dsim.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.NamedMessage;
import dsim.actor.Wrapper;
import org.junit.jupiter.api.Test;

class NamedMessageTest {

    record Serialized(String type, String json) implements NamedMessage {}

    record Envelope(Serialized content) implements Wrapper {}

    record Plain(String type) {}

    @Test
    void keepsItsNameAlsoInsideAWrapper() {
        Serialized vote = new Serialized("Vote", "{}");

        assertEquals("Vote", MessageTypes.nameOf(vote));
        assertEquals("Vote", MessageTypes.nameOf(new Envelope(vote)));
        assertEquals("Plain", MessageTypes.nameOf(new Plain("Vote")));
    }

    @Test
    void hasNamesThatOnlyARunShows() {
        assertTrue(MessageTypes.areOpen(Envelope.class));
        assertFalse(MessageTypes.areOpen(Plain.class));
    }
}
