package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FindingTheLabsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"--brief", "--details"})
    void theListBeginsWithTheLabs(String form) {
        Shell shell = Shell.in(directory);
        List<String> scenarios = shell.console().algorithms().scenarios().names();

        assertEquals(
                Lists.transform(Labs.ALL, Lab::scenario),
                Stream.of(shell.run("list", form).out().split("\\s+"))
                        .filter(scenarios::contains)
                        .limit(Labs.ALL.size())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "Chord, chord-lab",
        "Bitcoin, bitcoin-lab",
        "arbitrage-lab, arbitrage-bellman-ford",
        "gcd-client, gcd-greetings"
    })
    void aGuessedNameOffersTheLabFirst(String guess, String lab) {
        String error = Shell.in(directory).run("run", guess).err();

        assertEquals(lab, Splitter.on('\'').splitToList(error).get(3));
    }
}
