package dsim.scenarios.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NameLookupsTest {

    private static final Address FIRST = Address.of("first", 1);
    private static final Address SECOND = Address.of("second", 1);
    private static final Address IP = Address.of("127.0.0.2", 1);
    private static final Address OTHER_IP = Address.of("127.0.0.3", 1);

    @Test
    void goOnWithoutASilentName() {
        CompletableFuture<List<Address>> silence = new CompletableFuture<>();

        List<Address> found = NameLookups.everyAddress(
                List.of(FIRST, SECOND), name -> name.equals(FIRST) ? silence.join() : List.of(IP, OTHER_IP));
        silence.complete(List.of());

        assertEquals(List.of(IP, OTHER_IP, FIRST), found);
    }

    @Test
    void keepUnknownNamesForTheErrorMessage() {
        assertEquals(List.of(FIRST, SECOND), NameLookups.everyAddress(List.of(FIRST, SECOND), _ -> List.of()));
    }
}
