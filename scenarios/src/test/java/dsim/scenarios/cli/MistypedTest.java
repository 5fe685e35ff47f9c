package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MistypedTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        rnu                                  ; unknown command 'rnu'. Did you mean 'run'?
        xyzzy                                ; unknown command 'xyzzy'. Available: run, replay, hunt, explore, grade, diff, export, playground, sweep, live, serve, check, new, list, explain, measure, bench, completion, torrent-make, help
        --verison                            ; unknown option '--verison'. Did you mean '--version'?
        run berkley                          ; unknown scenario 'berkley'. Did you mean 'berkeley'?
        run bully-leader-cras                ; unknown scenario 'bully-leader-cras'. Did you mean 'bully-leader-crash'?
        run no/such.yaml                     ; no such file: 'no/such.yaml'
        run bully-leader-crash --sede=4      ; unknown option '--sede'. Did you mean '--seed'?
        run bully-leader-crash 4             ; '4' is an unexpected argument
        run bully-leader-crash --log xml     ; Invalid value for option '--log': 'xml' is not one of columns, json and off
        run mine                             ; unknown scenario 'mine'. Did you mean 'mine.yaml'?
        run mine.yml                         ; no such file: 'mine.yml'. Did you mean 'mine.yaml'?
        run ./mein.yaml                      ; no such file: './mein.yaml'. Did you mean './mine.yaml'?
        check folder.yaml                    ; 'folder.yaml' is a directory: expected a scenario file
        check --schema mine.yaml             ; --schema cannot be combined with other arguments
        run mine.yaml --seed=                ; --seed needs a number such as 42, 0x2a or su:1234567
        run mine.yaml --out=                 ; --out needs the name of a directory
        help rnu                             ; unknown command 'rnu'. Did you mean 'run'?
        run                                  ; Missing required parameter: 'SCENARIO|FILE'
        replay                               ; Missing required parameter: 'DIR|FILE'
        replay nowhere                       ; no such file or directory: 'nowhere'
        replay folder.yaml                   ; 'folder.yaml' contains no record of a run
        check                                ; which file? For example:
        list scenaros                        ; unknown list 'scenaros'. Did you mean 'scenarios'?
        list faults bully                    ; 'bully' is an unexpected argument
        list parameters                      ; the parameters of which algorithm? For example:
        list parameters buly                 ; unknown algorithm 'buly'. Did you mean 'bully'?
        serve gcd --port=                    ; --port : expected an address HOST:PORT, found '', such as 50001 or 127.0.0.1:50001
        serve member --port :5               ; --port :5: expected an address HOST:PORT, found ':5', such as 50001 or 127.0.0.1:50001
        serve pricefeed --port 70000         ; --port 70000: a port must be 0 to 65535, not 70000, such as 50001 or 127.0.0.1:50001
        live gossip-seed --listen=           ; --listen : expected an address HOST:PORT, found '', such as 50001 or 127.0.0.1:50001
        live gcd localhost                   ; localhost: expected an address HOST:PORT, found 'localhost', such as 127.0.0.1:50001
        live bully --gcd a:0                 ; a:0: port 0 is not a valid destination
        live arbitrage a:0                   ; a:0: port 0 is not a valid destination
        serve seed                           ; unknown command 'seed'. Did you mean 'live gossip-seed' or 'live torrent-seed'?
        live gossip                          ; unknown command 'gossip'. Did you mean 'live gossip-seed' or 'live gossip-peer'?
        serve                                ; name a server: gcd, member, pricefeed, bitcoin, uppercase, clock, berkeley, tracker. For example:
        measure elections --algorithms a,b   ; the jar 'a,b' does not exist. --algorithms loads your own algorithms from a jar, as in --algorithms my.jar. It does not choose among algorithms
        explain leader-agred                 ; unknown name 'leader-agred'. Did you mean 'leader-agreed'?
        """)
    void isReportedWithASuggestion(String line, String sentence) throws IOException {
        Files.writeString(directory.resolve("mine.yaml"), "stop: {at: 1s}\nnodes: {p: {run: bully}}\n");
        Files.createDirectory(directory.resolve("folder.yaml"));

        Shell.Said said = Shell.in(directory).run(line.split(" "));

        assertEquals("dsim: " + sentence, said.complaints().lines().findFirst().orElse(""));
        assertAll(said.err().lines().map(each -> () -> assertTrue(each.length() <= PlainText.WIDTH, each)));
        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals("", said.out());
    }

    @Test
    void anUnknownOptionOfALabShowsItsInputsWithoutItsExperiments() {
        Shell.Said said = Shell.in(directory).run("run", "bully", "--xyzzy");

        said.assertSays(ExitCode.USAGE, "--identity");
        assertFalse(said.err().contains("Experiments"), said.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cut", "loss", "slow", "duplicate", "reorder"})
    void theExampleForAFaultOfLinksIsValid(String fault) throws IOException {
        Path file = directory.resolve("s.yaml");
        String scenario = "stop: {at: 2s}\nnodes: {p: {run: bully, count: 2}}\nfaults:\n- at: 1s\n  " + fault + ": ";
        Files.writeString(file, scenario + "50%");
        String error = Shell.in(directory).run("run", "s.yaml").err().replaceAll("\\s+", " ");

        Files.writeString(file, scenario + error.replaceFirst(".*such as (\\{.*?}).*", "$1"));

        Shell.in(directory).run("check", "s.yaml").assertSays(ExitCode.OK);
    }
}
