package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedTypesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            handover: 1s                             | expect: []                                            | Election
            handover: 1s                             | faults: [{lose: 'p1->p2 Election#1'}]                 | Election
            handover: 1s                             | faults: [{lose: 'p1->p2 Message#1'}]                  | Message
            handover: 1s                             | measure: [messages.by-type.Message]                   | Message
            handover: 1s                             | expect: [{finally: {checker: old.py}}]                | Message
            handover: 1s                             | expect: [{finally: {checker: new.py}}]                | Election
            watch: [{sends: message, leader: self}]  | expect: []                                            | Message
            message-type: {OK: '^Message$'}          | expect: []                                            | OK
            """)
    void aScenarioThatNamesTheClassKeepsIt(String group, String rest, String type, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("p.py"), "");
        Files.writeString(directory.resolve("old.py"), "def check(run): assert run.messages[0].type == 'Message'");
        Files.writeString(directory.resolve("new.py"), "def check(run): assert run.messages, 'no Message was sent'");
        Scenario scenario = new ScriptedNodes(directory)
                .read("{stop: {at: 1s}, nodes: {p: {python: p.py, count: 2, " + group + "}}, " + rest + "}");
        MessageNaming naming =
                new MessageNaming(ProgramNode.all(scenario).getFirst().config(), NamedTypes.in(scenario), (_, _) -> {});

        naming.describe(List.of(
                "aced", NodeConnection.encode("Message"), NodeConnection.encode("Message(message=\"Election\")")));

        assertEquals(
                type, naming.of(new byte[] {(byte) 0xac, (byte) 0xed}, true).type());
    }
}
