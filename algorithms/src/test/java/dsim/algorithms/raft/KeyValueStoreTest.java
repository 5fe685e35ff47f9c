package dsim.algorithms.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dsim.actor.Address;
import dsim.testkit.RecordingContext;
import org.junit.jupiter.api.Test;

class KeyValueStoreTest {

    private static String firstRead(Address node) {
        return new KeyValueStore(new RecordingContext<>(node)).begin(new RaftInput.Get("a"));
    }

    @Test
    void tellsTheRequestsOfLiveNodesOnOneHostApart() {
        assertNotEquals(firstRead(Address.of("127.0.0.1", 10_001)), firstRead(Address.of("127.0.0.1", 10_002)));
    }

    @Test
    void keepsTheCommandsOfStoredRuns() {
        assertEquals("get n1#1 a", firstRead(Address.of("n1", 1)));
        assertEquals("get n1#1 a", firstRead(Address.of("n1", 50_000)));
    }
}
