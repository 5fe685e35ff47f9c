package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.base.Ticker;
import dsim.scenarios.cli.option.Subcommands;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// No option of any command destroys the file at which it points. The options come from the commands' own definitions.
@Tag("proof")
class FileOptionsIT {

    private static final String MINE = "a week of work\n";

    /// Every other option that takes a path counts as an output.
    private static final Set<String> INPUTS = Set.of(
            "--addresses",
            "--against",
            "--seeds-from",
            "--reference",
            "--class",
            "--seeds",
            "--offline",
            "--script",
            "--dir",
            "--live");

    /// The arguments with which a command gets as far as its output. A live command that is missing here needs only a
    /// short time.
    private static final Map<String, String> ARGUMENTS =
            Splitter.on('\n').omitEmptyStrings().withKeyValueSeparator(": ").split("""
            run: small.yaml
            replay: saved
            hunt: small.yaml --seeds 1..2
            explore: bully-bug-old-leader --bound 0
            grade: lab.yaml kim --seeds 1..1
            diff: saved saved
            export: saved --format scenario
            sweep: small.yaml --seeds 1..2
            measure elections: --sizes 4
            measure alpha: --sizes 10 --seeds 1..2
            measure distribution: --sizes 2 --runs 1 --file-size 64KiB
            measure powerlaw: degrees.txt --bootstrap 20
            torrent-make: small.yaml --out other.torrent
            live run: small.yaml
            live gcd: PEER
            live bully: PEER
            live gossip-seed: --seeds seeds.txt
            live gossip-peer: --seeds seeds.txt
            live arbitrage: PEER
            live bitcoin: PEER --height 1
            live bitcoin --write-block: --offline shipped --network regtest --height 1
            live uppercase: PEER hello
            live cristian: PEER
            live berkeley-node: PEER
            live berkeley: PEER
            live chord-put: PEER apple red
            live chord-get: PEER apple
            live chord-remove: PEER apple
            live torrent-fetch: small.torrent --out fetched
            live torrent-seed: small.torrent --dir .
            """);

    @TempDir
    private Path directory;

    static Stream<Arguments> outputs() {
        return outputsOf(Main.commandLine(Shell.in(Path.of("")).console(), Subcommands.ALL));
    }

    private static Stream<Arguments> outputsOf(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName().replaceFirst("dsim ", "");
        return Stream.concat(
                command.getCommandSpec().options().stream()
                        .filter(option -> option.paramLabel().matches("FILE|DIR|FOLDER")
                                || option.auxiliaryTypes()[0] == Path.class)
                        .map(OptionSpec::longestName)
                        .filter(option -> !INPUTS.contains(option))
                        .map(option -> Arguments.of(name, option)),
                command.getSubcommands().values().stream().flatMap(FileOptionsIT::outputsOf));
    }

    @BeforeEach
    void writeInputs() throws IOException {
        PythonLab.assumePython();
        Files.writeString(
                directory.resolve("small.yaml"),
                "{stop: {at: 1s}, nodes: {p: {run: bully, count: 2}}, expect: [{finally: leader-agreed}]}");
        Files.writeString(
                directory.resolve("lab.yaml"),
                "{stop: {at: 1s}, nodes: {p: {python: node.py}}, expect: [{eventually: {prints: hi}}]}");
        for (Path folder : Set.of(directory, Files.createDirectory(directory.resolve("kim")))) {
            Files.writeString(folder.resolve("node.py"), "print('hi')");
        }
        Files.writeString(directory.resolve("degrees.txt"), "1\n1\n1\n1\n2\n2\n3\n5\n9\n".repeat(10));
        dsim("run small.yaml --out saved").assertSays(0);
    }

    @ParameterizedTest
    @MethodSource("outputs")
    void theUsersBytesSurvive(String command, String option) throws IOException {
        Files.writeString(directory.resolve("mine.txt"), MINE);

        Shell.Said said = write(command, option, "mine.txt");

        boolean isReplaced = !read("mine.txt").startsWith(MINE);
        if (isReplaced) {
            assertEquals(MINE, read("mine-old1.txt"));
            assertTrue(said.err().contains("mine-old1.txt"), said.err());
        } else if (option.equals("--log-file")) {
            assertFalse(said.exitCode() == 2, said.err());
        } else {
            // Only a build with -Pdist can write the playground.
            said.assertSays(2, command.equals("playground") ? "-Pdist" : "mine.txt");
        }
    }

    /// Edits every file that the option has produced, also within a folder, and repeats the command.
    @ParameterizedTest
    @SampleOf(method = @MethodSource("outputs"))
    void anEditedOutputSurvives(String command, String option) throws IOException {
        Path outputs = Files.createDirectory(directory.resolve("outputs"));
        String target = "outputs/result" + (option.equals("--svg") ? ".svg" : "")
                + (command.equals("run") && option.equals("--out") ? " --log json" : "");
        boolean lacksFigure = write(command, option, target).err().contains("has no figure");
        Random random = new Random((command + option).hashCode());
        List<String> edited = new ArrayList<>();
        for (Path file : filesIn(outputs)) {
            byte[] bytes = Files.size(file) == 0 ? new byte[1] : Files.readAllBytes(file);
            bytes[random.nextInt(bytes.length)] ^= 1;
            edited.add(read(Files.write(file, bytes).toString()));
        }
        assertEquals(command.equals("playground") || lacksFigure, edited.isEmpty(), "only the playground needs -Pdist");
        assertFalse(lacksFigure && command.matches("run|replay|measure powerlaw"), "these reports have a figure");

        write(command, option, target);

        for (Path file : filesIn(outputs)) {
            edited.removeIf(read(file.toString())::startsWith); // a log file grows
        }
        assertEquals(0, edited.size(), "lost files");
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private Shell.Said write(String command, String option, String target) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String peer = "127.0.0.1:" + silent.getLocalPort();
            Files.writeString(directory.resolve("seeds.txt"), peer);
            dsim("torrent-make small.yaml --out small.torrent --tracker http://" + peer + "/announce")
                    .assertSays(0);
            return dsim(command + " " + arguments(command, option).replace("PEER", peer) + " " + option + " " + target);
        }
    }

    @Test
    void anEditedFigureInAFolderSurvives() throws IOException {
        dsim("run small.yaml --svg figures/").assertSays(0);
        Path figure = filesIn(directory.resolve("figures")).getFirst();
        String edited = Files.readString(figure) + MINE;
        Files.writeString(figure, edited);

        dsim("run small.yaml --svg figures/").assertSays(0);

        assertEquals(edited, read(figure.toString().replace(".svg", "-old1.svg")));
    }

    @Test
    void aFileThatAProgramMayReadIsCopiedRatherThanRefused() throws IOException {
        Files.writeString(directory.resolve("node.py"), "print('hi', 'results.csv')");
        Files.writeString(directory.resolve("results.csv"), MINE);

        dsim("sweep lab.yaml --seeds 1..1 --csv results.csv").assertSays(0);
        dsim("sweep lab.yaml --seeds 1..1 --vary network.loss=0%,5% --csv results.csv")
                .assertSays(0);

        assertEquals(3, read("results.csv").lines().count());
        assertEquals(MINE, read("results-old1.csv"));
        assertFalse(Files.exists(directory.resolve("results-old2.csv")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run lab.yaml --csv node.py", "grade lab.yaml kim --seeds 1..1 --csv kim/node.py"})
    void aProgramIsAnInput(String command) throws IOException {
        dsim(command).assertSays(2, "node.py");

        assertEquals("print('hi')", read("node.py"));
        assertEquals("print('hi')", read("kim/node.py"));
    }

    private static String arguments(String command, String option) {
        String usual = ARGUMENTS.getOrDefault(command, "").replaceFirst(option + " \\S+", "")
                + (command.matches("(live|serve) .*") ? " --for 20ms" : "")
                + (command.matches("(live|serve) (?!run).*") ? " --port 0" : "");
        return ARGUMENTS.getOrDefault(command + " " + option, usual);
    }

    private Shell.Said dsim(String command) {
        return Shell.in(directory).with(Ticker.systemTicker()).run(command.split(" +"));
    }

    private String read(String name) throws IOException {
        return Files.readString(directory.resolve(name), StandardCharsets.ISO_8859_1);
    }
}
