package dsim.scenarios.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Revisions 46 and 47 explain only what a zero-ended text or a helper's address can change.
class CorrectionOfTextsTest {

    @ParameterizedTest
    @CsvSource({"finally checker check.py, true", "finally leader-agreed, true", "always agreement, false"})
    void explainsOnlyChecksThatItCanChange(String check, boolean isExplained, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("p.py"), "");
        Scenario scenario = new ScriptedNodes(directory).read("{stop: {at: 2s}, nodes: {p: {python: p.py}}}");
        Correction correction =
                Correction.since(ImmutableMap.of("dsim", 45), scenario).getFirst();

        assertEquals(isExplained, correction.explains(new Results.Key(Results.CHECKS, check, "holds")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {line: a, leader: self}  | {line: a, leader: self} | {at: 1s, crash: leader} | false
            {line: a, decide: a}     | {line: a, decide: a}    | {at: 1s, crash: p}      | false
            {line: a, leader: self}  | {line: a, decide: a}    | {at: 1s, crash: leader} | true
            {sends: A, leader: self} | {line: a, leader: self} | {at: 1s, crash: p}      | true
            {line: a, decide: a}     | {line: a, decide: a}    | {lose: 'p->q A#1'}      | true
            """)
    void concernsOnlyScenariosThatItCanChange(
            String ruleOfP, String ruleOfQ, String fault, boolean isConcerned, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("p.py"), "");
        Scenario scenario = new ScriptedNodes(directory).read("""
                stop: {at: 2s}
                nodes: {p: {python: p.py, watch: [%s]}, q: {python: p.py, watch: [%s]}}
                faults: [%s]
                """.formatted(ruleOfP, ruleOfQ, fault));

        assertEquals(
                isConcerned,
                Correction.since(ImmutableMap.of("dsim", 46), scenario).stream()
                        .anyMatch(correction -> correction.revision().number() == 47));
    }
}
