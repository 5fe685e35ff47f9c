package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A misspelt name in `--set` is refused, even where it would leave a valid scenario.
class MisspeltNamesTest {

    @TempDir
    private Path directory;

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run gossip-lab --set faults[0].crash=pear7                                 | 'pear7'
            run gossip-lab --set faults.0.crash=peer70                                 | 'peer70'
            hunt gossip-lab --seeds 1 --set faults[0].crash=pear7                      | 'pear7'
            sweep gossip-lab --seeds 1 --vary faults[0].crash=peer2,pear7              | 'pear7'
            run bully-coordinator-collapses --set workload[0].node=q5                  | 'q5'
            run bully-coordinator-collapses --ids 1,2,3 --set workload[0].node=q5      | 'q5'
            run bully-leader-crash --set network.los=                                  | 'loss'
            run bully-leader-crash --set netwrk.loss=                                  | 'network'
            run bully-leader-crash --set fault=                                        | 'faults'
            run bully-leader-crash --set nodes.p.params.probe-evry=                    | 'probe-every'
            run bully-leader-crash --set faults[0].crahs=                              | 'crash'
            run gossip-lab --set nodes.pear=                                           | 'peer'
            live bully 127.0.0.1:1 --for 1ms --set ordr=                               | 'order'
            live run bully-leader-crash --set network.los=                             | 'loss'
            """, quoteCharacter = '"')
    void isRefused(String line, String hint) {
        dsim(line).assertSays(2, hint);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip-lab --set faults[0].crash=peer7",
                "gossip-lab --nodes 2",
                "gossip-lab --set faults[0].else=peer2 --nodes 2",
                "gossip-lab --set faults[0]={at:\t85s,crash:\tpeer70,else:\tpeer1}",
                "bully-leader-crash --set network.loss=",
                "bully-leader-crash --set network.duplicate=",
                "bully-leader-crash --set chaos=",
                "bully-leader-crash --set chaos.kinds=",
                "bully-leader-crash --set nodes.p.params.order="
            })
    void aKnownNameIsAccepted(String line) {
        Shell.Said said = dsim("run " + line + " --until 1s");

        assertNotEquals(ExitCode.USAGE, said.exitCode(), said.err());
    }
}
