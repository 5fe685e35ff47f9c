package dsim.scenarios.nodefile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A student's folder. As in real use, no command inherits the Java files or the consent of an earlier command.
record Folder(Path path) {

    static final String IMPORTS = "import dsim.actor.*; import dsim.algorithm.*; import java.util.*;\n";

    /// The first node sends a token around all nodes, so a run has one message for each node.
    static final String TOKEN = IMPORTS + """
            record Hop(int count) {}
            class Token extends Node<Hop> {
                int seen; // a secret of the solution
                public void onStart() { if (isFirst()) send(right(), new Hop(1)); }
                public void onMessage(Address from, Hop hop) {
                    seen = hop.count();
                    if (!isFirst()) send(right(), new Hop(hop.count() + 1));
                }
                @Finally static boolean countsAll(List<Token> all) { return all.getFirst().seen == all.size(); }
                @Measure static int firstId(List<Token> all) { return all.getFirst().id(); }
                @Measure static long ids(List<Token> all) { return all.stream().mapToInt(Node::id).distinct().count(); }
            }
            """;

    static final String MISCOUNTING_TOKEN = TOKEN.replace("hop.count() + 1", "hop.count() + 2");

    Path write(String name, String text) throws IOException {
        Path file = path.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    String read(String name) throws IOException {
        return Files.readString(path.resolve(name));
    }

    Folder below(String name) throws IOException {
        return new Folder(Files.createDirectories(path.resolve(name)));
    }

    Shell.Said run(String... args) {
        return Shell.in(path).with(AlgorithmRegistry.ofClassPath()).run(args);
    }

    /// Runs a command, and asserts its exit code.
    Shell.Said expect(int exitCode, String... args) {
        Shell.Said said = run(args);
        assertEquals(exitCode, said.exitCode(), String.join(" ", args) + "\n" + said.out() + said.err());
        return said;
    }

    JsonNode json(int exitCode, String... args) {
        String[] words = Stream.concat(Stream.of(args), Stream.of("--json")).toArray(String[]::new);
        return JsonMapper.shared().readTree(expect(exitCode, words).out());
    }

    String digest(String... args) {
        return json(0, args).required("digest").asString();
    }

    static List<String> checks(JsonNode run) {
        return run.required("checks")
                .valueStream()
                .map(check -> check.required("name").asString())
                .toList();
    }

    static double metric(JsonNode run, String name) {
        return run.required("metrics").required(name).asDouble();
    }
}
