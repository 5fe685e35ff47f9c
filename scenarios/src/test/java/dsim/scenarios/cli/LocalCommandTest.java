package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands in these tests are only checked, and never run.
class LocalCommandTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "live arbitrage kraken --for 1min",
                "live arbitrage --for 1s binance --listen 127.0.0.1:0",
                "live bitcoin",
                "live cristian time.example.org --dialect ntp --for 1s",
                "live gcd gcd.example.org:23600",
                "live chord --join=192.0.2.1:7001",
                "live gcd [2001:db8::1]:23600",
                "measure alpha --live --seeds seeds.txt",
                "sweep loss.yaml --on spark://cluster:7077"
            })
    void refusesOtherMachines(String command) throws IOException {
        Files.writeString(directory.resolve("seeds.txt"), "127.0.0.1:5001\nseed.example.org:5002\n");

        assertThrows(AssertionError.class, () -> LocalCommand.checked(directory, DocsTest.words(command)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "live arbitrage kraken --help",
                "live bitcoin --offline shipped",
                "live arbitrage ws://127.0.0.1:9000/v2 --exchange kraken --record kraken.rec",
                "run kraken.rec"
            })
    void acceptsThisMachine(String command) {
        assertArrayEquals(DocsTest.words(command), LocalCommand.checked(directory, DocsTest.words(command)));
    }
}
