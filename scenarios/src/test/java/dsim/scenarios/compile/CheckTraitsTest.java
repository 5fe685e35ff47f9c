package dsim.scenarios.compile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The traits of a check decide which scenarios are valid and what they mean, so a released check must keep these
/// results.
class CheckTraitsTest {

    private static final ScenarioReader READER = new ScenarioReader(AlgorithmRegistry.ofClassPath());
    private static final String PROGRAMS = "p: {python: peer.py, count: 2}";

    @TempDir
    Path folder;

    @BeforeEach
    void writePrograms() throws IOException {
        Files.writeString(folder.resolve("peer.py"), "print('up')\n");
        Files.writeString(folder.resolve("check.py"), "def check(run): pass\n");
    }

    @ParameterizedTest
    @CsvSource({
        "agreement, always finally",
        "same-order, always finally",
        "mutual-exclusion, always finally",
        "unique, always finally",
        "one-leader-per-term, always finally",
        "same-state, eventually sometimes finally",
        "exactly-once, finally",
        "{checker: check.py}, finally",
        "at-most-one-leader, always eventually sometimes finally",
        "leader-agreed, always eventually sometimes finally"
    })
    void acceptsOnlyTheQuantifiersThatSuitACheck(String check, String accepted) {
        assertThat(Stream.of("always", "eventually", "sometimes", "finally"))
                .filteredOn(quantifier ->
                        read(PROGRAMS, quantifier + ": " + check).scenario().isPresent())
                .containsExactly(accepted.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "raft, has-leader, raft",
        "raft, one-leader-per-term, raft",
        "bully, has-leader, python",
        "bully, at-most-one-leader, python"
    })
    void resolvesASharedNameWhicheverGroupComesFirst(String algorithm, String check, String owner) {
        String actors = "a: {run: " + algorithm + ", count: 3}";

        assertThat(ownerOf(check, PROGRAMS + ", " + actors)).isEqualTo(owner);
        assertThat(ownerOf(check, actors + ", " + PROGRAMS)).isEqualTo(owner);
    }

    private String ownerOf(String check, String groups) {
        ExpectationSpec claim =
                read(groups, "finally: " + check).orThrow().claims().getFirst();
        return ((ExpectationSpec.Finally) claim).check().algorithm().name();
    }

    private ParseResult read(String groups, String expectation) {
        String yaml = "{nodes: {" + groups + "}, stop: {at: 1s}, expect: [{" + expectation + "}]}";
        ResourceLoader files =
                ResourceLoader.folder(folder, ImmutableMap.of("traits.yaml", yaml.getBytes(StandardCharsets.UTF_8)));
        return READER.read("traits.yaml", files, Overrides.none());
    }
}
