package dsim.scenarios.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.LiveModeDefinition;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.ModeOptions;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.live.plan.ModeScenario;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

/// A lab's scenario runs the actors, the transport and the dialect of its live commands. The ring lab is not listed,
/// because its live command runs the scenario itself.
class SameAsLiveTest {
    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    @TempDir
    private Path directory;

    /// The last column lists what the user gives the live command. No socket is opened.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uppercase-datagram-lost      | server   | uppercase   | ''
            uppercase-datagram-lost      | lucky    | uppercase   | server=127.0.0.1:1
            gcd-greetings                | g        | gcd         | ''
            gcd-greetings                | client   | gcd         | ''
            gcd-birthday-election        | student  | bully       | dialect=f24
            arbitrage-bellman-ford       | feed     | pricefeed   | ''
            arbitrage-bellman-ford       | detector | arbitrage   | feed=127.0.0.1:1
            chord-lab                    | n        | chord       | ''
            bitcoin-lab                  | peer     | bitcoin     | ''
            bitcoin-lab                  | client   | bitcoin     | peers=127.0.0.1:1
            gossip-lab                   | seed     | gossip-seed | ''
            gossip-lab                   | peer     | gossip-peer | seeds=127.0.0.1:1 dialect=degrees
            cristian-lab                 | server   | clock       | ''
            cristian-lab                 | phone    | cristian    | server=127.0.0.1:1
            berkeley-lab                 | master   | berkeley    | ''
            berkeley-lab                 | kmc      | berkeley    | master=127.0.0.1:1
            torrent-server-against-peers | tracker  | tracker     | ''
            """)
    void aGroupRunsWhatItsLiveCommandRuns(String lab, String group, String command, String settings) {
        ConfiguredAlgorithm<?, ?, ?> simulated = new ScenarioReader(REGISTRY)
                .read(lab + ".yaml", REGISTRY.scenarios(), Overrides.none()).orThrow().groups().stream()
                        .filter(each -> each.name().equals(group))
                        .findFirst()
                        .orElseThrow()
                        .program();

        ModeScenario live = scenarioOf(simulated.algorithm(), command);
        Splitter.on(' ').omitEmptyStrings().split(settings).forEach(setting -> live.set("params." + setting));

        assertEquals(essentials(live.read(1).orThrow().groups().getFirst().program()), essentials(simulated));
    }

    /// The live peer is another description of the same actor, with files on disk.
    @Test
    void aSimulatedSwarmUsesTheTransportOfTorrentFetch() {
        ImmutableList<Group> groups = Scenario.parse(
                        "{stop: {at: 1s}, nodes: {tracker: {run: torrent-tracker}, live: {run: torrent-client}, seed: {run: torrent-peer, params: {seed: true}}}}")
                .groups();

        assertEquals(
                groups.get(1).program().transport().getClass(),
                groups.get(2).program().transport().getClass());
    }

    private <C extends Record> ModeScenario scenarioOf(AlgorithmDefinition<C, ?, ?> algorithm, String command) {
        return scenarioOf(
                algorithm,
                algorithm.liveModes().stream()
                        .filter(mode -> mode.word().equals(command))
                        .findFirst()
                        .orElseThrow());
    }

    private <C extends Record, O extends Record> ModeScenario scenarioOf(
            AlgorithmDefinition<C, ?, ?> algorithm, LiveModeDefinition<C, ?, O> mode) {
        Console console = Shell.in(directory).console();
        O options = ModeOptions.record(
                mode.options(),
                ImmutableMap.of(
                        "height",
                        ScenarioDraft.value("1"),
                        "gcd",
                        ScenarioDraft.value("127.0.0.1:1"),
                        "identity",
                        ScenarioDraft.value("1,1000000")));
        return new ModeOptions<>(console, algorithm, mode, CommandSpec.create(), Set.of()).scenario(console, options);
    }

    private static List<Object> essentials(ConfiguredAlgorithm<?, ?, ?> program) {
        return List.of(
                program.algorithm().name(),
                program.transport().kind(),
                program.transport().codec(Address.of("127.0.0.1", 1)).getClass(),
                Pattern.compile("dialect=\\w+")
                        .matcher(program.config().toString())
                        .results()
                        .map(match -> match.group())
                        .toList());
    }
}
