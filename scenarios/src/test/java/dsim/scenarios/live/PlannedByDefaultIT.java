package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// `live run` does not pass by leaving out a fault. These ring nodes never notice that their leader has crashed.
class PlannedByDefaultIT {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 200ms, crash: leader                       | --seed 1           | 1
            at: 200ms, crash: leader                       | --as-planned       | 1
            at: 200ms, crash: leader                       | --as-planned=false | 0
            at: 200ms, crash: leader                       | --for 100ms        | 5
            at: 200ms, crash: p1                           | --seed 1           | 0
            at: 200ms, wait-for-send: 100ms, crash: leader | --seed 1           | 5
            at: 200ms, wait-for-send: 100ms, crash: leader | --as-planned=false | 0
            at: 200ms, wait-for-send: 100ms, crash: leader | --as-planned       | 2
            at: 200ms, crash: p1      | --as-planned=false --crash p2@100ms     | 2
            """)
    @Tag("proof")
    void endsWithTheExitCodeOfItsPlan(String fault, String options, int exitCode, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("deaf.yaml"), """
            nodes: {p: {run: ring, count: 4, params: {initial-leader: highest}}}
            stop: {at: 1s}
            faults: [{%s}]
            expect: [{finally: leader-agreed}]
            """.formatted(fault));
        Shell shell = Shell.in(directory);

        Shell.Said said = shell.run(("live run deaf.yaml --record run.rec --json " + options).split(" ", -1));

        assertEquals(exitCode, said.exitCode(), said.out() + said.err());
        if (exitCode != 2) {
            assertEquals(verdict(said), verdict(shell.run("replay", "run.rec", "--json")));
        }
    }

    private static String verdict(Shell.Said said) {
        return JsonMapper.shared().readTree(said.out()).findValue("verdict").asString();
    }
}
