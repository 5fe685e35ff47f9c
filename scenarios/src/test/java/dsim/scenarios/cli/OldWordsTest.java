package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.option.Subcommands;
import dsim.scenarios.compile.value.OldWords;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The words of stored scenarios keep their meaning, but are no options.
class OldWordsTest {

    private static final ImmutableList<String> STORED_KEYS = ImmutableList.copyOf(
            Splitter.on(' ')
                    .split(
                            "join-verb hello-verb election-verb ok-verb coordinator-verb probe-verb asking answering announcing"
                                    + " beyond-rounding report-all-fingers count-once connect-first keep-pool look-up-leader test-connections hang-up redial"
                                    + " url side-by-side given-keys given-values clock-from pool late-after inform-latecomers remember-refusals trackers"));

    @TempDir
    private Path directory;

    private Shell.Said run(String call) {
        return Shell.in(directory).run(Splitter.on(' ').splitToList(call).toArray(String[]::new));
    }

    private JsonNode json(String call) {
        return JsonMapper.shared().readTree(run(call + " --json").out());
    }

    @Test
    void readsOldWordsAsTheCurrentOnes() throws IOException {
        String text = """
            stop: {at: 9s}
            nodes:
              seed: {run: gossip-seed, params: {tell-after: 1s}}
              p: {run: gossip-peer, count: 3}
            faults: [{at: 1s, double: {between: [p, p], p: 50%}}]
            expect: [{eventually: seeds-know, after: double}]
            """;
        Files.writeString(directory.resolve("old.yaml"), text);
        Files.writeString(
                directory.resolve("new.yaml"), text.replace("tell-", "report-").replace("double", "duplicate"));

        JsonNode old = json("run old.yaml");

        JsonNode current = json("run new.yaml");
        assertEquals(current.required("digest"), old.get("digest"));
        assertEquals(current.required("checks"), old.get("checks"));
        assertNotEquals(
                old.get("digest"),
                json("run new.yaml --set nodes.seed.params.tell-after=2s").required("digest"));
    }

    @Test
    void leavesTheParametersOfAUsersAlgorithmAlone() {
        Tree.Mapping scenario = YamlText.mapping("""
            nodes:
              seed: {run: gossip-seed, params: {tell-after: 1s}}
              own: {run: mine, params: {tell-after: 1s, asking: as-the-term}}
            """).orElseThrow();

        OldWords.replace(scenario);

        assertThat(scenario.mappingsIn("nodes").values())
                .map(group -> FlowText.of(group.value("params").orElseThrow()))
                .containsExactly("{report-after: 1s}", "{tell-after: 1s, asking: as-the-term}");
    }

    @Test
    void electsWithOtherVerbsAndShapes() throws IOException {
        Files.writeString(directory.resolve("verbs.yaml"), """
            stop: {at: 20s}
            network: {codec: always}
            nodes:
              gcd: {run: gcd, params: {join-verb: HI, asking: as-the-term}}
              p:
                run: gcd-bully
                count: 3
                params: {join-verb: HI, election-verb: E, ok-verb: K, coordinator-verb: C, probe-verb: P, asking: wrapped}
            expect: [{finally: leader-agreed}, {metric: messages.dropped, max: 0}]
            """);

        assertEquals(0, run("run verbs.yaml").exitCode());
        assertEquals(1, run("run verbs.yaml --set nodes.gcd.params.join-verb=").exitCode());
    }

    @Test
    void offersTheMetricsOfBitcoinClientsWithPeersAlone() throws IOException {
        Files.writeString(
                directory.resolve("peers.yaml"),
                "{stop: {at: 1s}, nodes: {p: {run: bitcoin-peer, params: {network: regtest}}}, measure:"
                        + " [peers.failed]}");

        assertTrue(json("run peers.yaml").path("metrics").has("peers.failed"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"live", "serve"})
    void areNoOptionsOfLiveCommands(String command) {
        CommandLine line = Main.commandLine(Shell.in(directory).console(), Subcommands.ALL)
                .getSubcommands()
                .get(command);

        assertThat(line.getSubcommands()).containsKey("gcd");
        line.getSubcommands()
                .forEach((word, mode) -> assertThat(STORED_KEYS)
                        .as(word)
                        .allMatch(key -> mode.getCommandSpec().findOption("--" + key) == null));
    }

    @ParameterizedTest
    @CsvSource({
        "gcd-bully, join-verb, HI",
        "chord, report-all-fingers, false",
        "bully, late-after, never",
        "chang-roberts, probe-every, never"
    })
    void areKeysOfScenariosButNoOptionsOfRun(String algorithm, String key, String value) throws IOException {
        String daemon = algorithm.equals("gcd-bully") ? "gcd: {run: gcd}, " : "";
        Files.writeString(
                directory.resolve("s.yaml"),
                "{stop: {at: 1s}, nodes: {" + daemon + "p: {run: " + algorithm + ", count: 3}}}");

        assertEquals(
                0, run("run s.yaml --set nodes.p.params." + key + "=" + value).exitCode());
        assertEquals(2, run("run s.yaml --" + key + "=" + value).exitCode());
    }

    @Test
    void namesTheSettingOfAnInvalidVerb() {
        Shell.Said said = run("serve member --slow --set hello-verb=''");

        assertEquals(2, said.exitCode());
        assertTrue(said.err().contains("a verb has 1 to 40 characters"), said.err());
    }

    @Test
    void triesOneInitiator() {
        assertTrue(json("measure elections --sizes 65 --initiators 1 --seeds 1")
                .path("exact")
                .asBoolean());
    }
}
