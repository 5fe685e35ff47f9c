package dsim.scenarios.run.trail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.testkit.Shell;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllowedExceptionsTest {

    private final AllowedExceptions exceptions;

    AllowedExceptionsTest(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("p.py"), "");
        String yaml = """
                stop: {at: 1s}
                nodes: {lax: {python: p.py, exceptions: allowed}, strict: {python: p.py, exceptions: fail}}
                """;
        exceptions =
                new AllowedExceptions(Resolver.forReading(Shell.in(directory).console())
                        .scenario("s.yaml", yaml)
                        .unchanged()
                        .read()
                        .orThrow());
    }

    private void raise(String node, String exception) {
        Address address = Group.address(node);
        Object raised = new ProgramObservation.Raised(exception, "p.py:3", ImmutableList.of());
        exceptions.on(new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 0, address, address, raised, 1, 0, ""));
    }

    @ParameterizedTest
    @CsvSource({
        "ConnectionResetError / KeyError / ValueError, KeyError",
        "KeyError: 'ConnectionError' / ValueError, KeyError",
        "java.net.SocketTimeoutException / OSError: [Errno 113] / OSError: [Errno 2], OSError: [Errno 2]",
        "BrokenPipeError / EOFError, BrokenPipeError"
    })
    void namesTheFirstExceptionThatAPeersCrashDoesNotExplain(String raised, String named) {
        Stream.of(raised.split(" / ", -1)).forEach(exception -> raise("lax", exception));

        assertThat(exceptions.first().orElseThrow()).contains("lax", named, "p.py:3");
        assertThat(exceptions.sentence().orElseThrow()).contains(named);
    }

    @Test
    void leavesAForbiddenExceptionToItsCheck() {
        raise("strict", "KeyError");

        assertEquals(Optional.empty(), exceptions.sentence());
    }
}
