package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableListMultimap;
import dsim.algorithms.lab.Experiment;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LabExperimentsTest {

    /// The effects of each lab's experiments, in their order. The answer of the unchanged lab shows none of these
    /// effects.
    private static final ImmutableListMultimap<String, Effect> EFFECTS = ImmutableListMultimap.<String, Effect>builder()
            .putAll(
                    "uppercase",
                    shows("\"HELLO\""),
                    shows("\"FIRST\""),
                    shows("20 ms: \"FIRST\""),
                    shows("after 600 ms"),
                    shows("within 1000 ms"))
            .putAll(
                    "gcd",
                    shows("3 answers"),
                    shows("8 members"),
                    shows("dead ('OK'"),
                    shows("m1 refused"),
                    shows("FAIL"))
            .putAll(
                    "bully",
                    shows("student1 40 1234567 leads"),
                    shows("student4 wins"),
                    shows("20.1 s student5 leads"),
                    shows("student2 wins"),
                    shows("student12"))
            .putAll(
                    "arbitrage",
                    shows("-0.09531"),
                    shows("101.966"),
                    shows("0.746 %"),
                    shows("JPY"),
                    shows("detector3 3 0 1"))
            .putAll(
                    "chord",
                    shows("mango (134) red n15"),
                    shows("n1 (191) → n4 (1) → n6 (78)"),
                    shows("apple (64) red n9"),
                    shows("n9 (82) → n14 (214) → n6 (78)"),
                    shows("apple (64) ripe"))
            .putAll(
                    "bitcoin",
                    shows("block 200"),
                    shows("witness commitment"),
                    shows("of transaction 2"),
                    shows("meets the target"),
                    shows("block-script-verify-flag-failed"))
            .putAll(
                    "gossip",
                    shows("seed5"),
                    new Effect("peer3", false),
                    shows("after 1 missed reply"),
                    shows("peer5 is reported"),
                    shows("3,319 copies"))
            .putAll(
                    "cristian",
                    shows("-15.197 ms"),
                    shows("phone is off by 0 s"),
                    shows("+204.895 ms"),
                    shows("+6 min 59.98 s"),
                    shows("+1.629 ms"))
            .putAll(
                    "berkeley",
                    shows("-66.008 s"),
                    shows("-38.008 s"),
                    shows("+22.4925 s"),
                    shows("within 300 ms"),
                    shows("7 clocks"))
            .putAll(
                    "ring",
                    shows("1.140 s p8 leads"),
                    shows("17 messages"),
                    shows("p7 leads"),
                    shows("64 ELECTION"),
                    shows("6 ELECTION, 6 OK, 7 COORDINATOR"))
            .putAll("torrent", shows("44.7 s"), shows("22.4 s"), shows("26.8 s"), shows("536.9 s"), shows("119.3 s"))
            .build();

    @TempDir
    private Path directory;

    /// A string that an experiment adds to the answer, or removes from it.
    private record Effect(String text, boolean isAdded) {

        boolean isIn(String answer) {
            return answer.replaceAll("\\s+", " ").contains(text) == isAdded;
        }
    }

    private static Effect shows(String text) {
        return new Effect(text, true);
    }

    static List<Lab> labs() {
        return Labs.ALL;
    }

    static List<Lab> labsWithListedEffects() {
        return EFFECTS.keySet().stream()
                .map(name -> Labs.named(name).orElseThrow())
                .toList();
    }

    /// A new lab needs no row of effects, but its experiments must be valid commands.
    @Tag("proof")
    @ParameterizedTest
    @MethodSource("labs")
    void areValidCommands(Lab lab) {
        for (Experiment experiment : lab.experiments()) {
            List<String> command = new ArrayList<>(experiment.command(lab));
            if (!command.contains("--until")) {
                command.addAll(List.of("--until", "1ms"));
            }

            Shell.Said said = runBriefly(command);

            assertNotEquals(ExitCode.USAGE, said.exitCode(), said.err());
        }
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("labsWithListedEffects")
    void haveThePromisedEffects(Lab lab) {
        List<Experiment> experiments = lab.experiments();
        List<Effect> effects = EFFECTS.get(lab.name());
        String unchanged = runBriefly(List.of("run", lab.scenario())).out();

        assertEquals(effects.size(), experiments.size());
        for (int i = 0; i < experiments.size(); i++) {
            Experiment experiment = experiments.get(i);
            Shell.Said said = runBriefly(experiment.command(lab));

            said.assertSays(experiment.question().contains(" fail ") ? ExitCode.FAILED : ExitCode.OK);
            assertTrue(effects.get(i).isIn(said.out()), experiment + "\n" + said.out());
            assertFalse(effects.get(i).isIn(unchanged), experiment.question());
        }
    }

    private Shell.Said runBriefly(List<String> command) {
        List<String> words = new ArrayList<>(command);
        if (!words.contains("--details")) {
            words.add("--brief");
        }
        return Shell.in(directory).run(words.toArray(String[]::new));
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("proof")
    void areShownWhereAUserLooksForHelp(Lab lab) {
        Shell shell = Shell.in(directory);
        String[] commands = lab.experiments().stream()
                .map(experiment ->
                        shell.console().call().with(experiment.command(lab)).toString())
                .toArray(String[]::new);

        assertTrue(commands.length == 5 || !EFFECTS.containsKey(lab.name()), lab.name());
        for (String name : List.of(lab.name(), lab.scenario())) {
            shell.run("run", name, "--help").assertSays(ExitCode.OK, commands);
            shell.run("explain", name, "--brief").assertSays(ExitCode.OK, commands);
            shell.run("run", name, "--amount", "1000")
                    .assertSays(ExitCode.USAGE, lab.inputs().getFirst().option(), "--help");
        }
    }

    @Test
    void doNotHideASavedRunWithTheNameOfALab() {
        Shell shell = Shell.in(directory);
        shell.run("run", "ring", "--out", "gossip");

        shell.run("explain", "gossip").assertSays(ExitCode.OK, "saved run of ring-process-five-starts");
        shell.run("run", "gossip", "--amount", "1").assertSays(ExitCode.USAGE, "--probe-every");
    }
}
