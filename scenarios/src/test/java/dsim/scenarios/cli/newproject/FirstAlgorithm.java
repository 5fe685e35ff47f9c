package dsim.scenarios.cli.newproject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.testkit.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// The project of `new algorithm broadcast` with all that the pages add to it, built without Maven.
public final class FirstAlgorithm {

    public static final String JAR = "broadcast/target/broadcast.jar";

    private static final Pattern QUOTE = Pattern.compile("(?s)(?://|#) from: (\\S+)\n(.*)");
    private static final Pattern FILE = Pattern.compile("(?s)// file: (\\S+)\n(.*)");
    private static final Pattern INSERTION = Pattern.compile("(?s)// in (\\S+), above: ([^\n]+)\n(.*)");

    /// Adds `dsim live broadcast NODES`, which no page shows.
    private static final ImmutableList<String> LIVE_COMMAND = ImmutableList.of("""
        // in Broadcast.java, above: /// The messages.
        public record Size(@Param(value = "number of nodes", byDefault = "5", min = "2", position = 1) int nodes) {}
        """, """
        // in Broadcast.java, above: .build());
        .live("broadcast", "Spreads the news on real sockets", mode -> mode.options(Size.class)
                .scenario(size -> "nodes: {n: {run: broadcast, count: " + size.nodes() + "}}"))
        """);

    private FirstAlgorithm() {}

    /// Whether a block quotes or extends the project.
    public static boolean owns(Page.Block block) {
        return Stream.of(QUOTE, FILE, INSERTION)
                .anyMatch(kind -> kind.matcher(block.text()).matches());
    }

    /// Creates [#JAR] below a directory. Fails if a page misquotes the project, or adds code that does not compile.
    public static Path build(Path directory) throws IOException {
        Path project = directory.resolve("broadcast");
        Path sources = project.resolve("src/main/java/broadcast");
        NewAlgorithmCommand.writeFiles(project, "broadcast", "0");
        for (Page page : Page.all()) {
            for (Page.Block block : page.blocks()) {
                apply(block.text(), sources);
            }
        }
        for (String block : LIVE_COMMAND) {
            apply(block, sources);
        }

        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        try (Stream<Path> files = Files.list(sources)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        run("javac", arguments.toArray(String[]::new));

        Path jar = directory.resolve(JAR);
        Files.createDirectories(jar.getParent());
        run(
                "jar",
                "-cf",
                jar.toString(),
                "-C",
                project + "/src/main/java",
                ".",
                "-C",
                project + "/src/main/resources",
                ".");
        return jar;
    }

    private static void apply(String block, Path sources) throws IOException {
        Matcher quote = QUOTE.matcher(block);
        Matcher file = FILE.matcher(block);
        Matcher insertion = INSERTION.matcher(block);
        if (quote.matches()) {
            assertTrue(Files.readString(sources.resolve(quote.group(1))).contains(quote.group(2)), block);
        } else if (file.matches()) {
            Files.writeString(sources.resolve(file.group(1)), file.group(2));
        } else if (insertion.matches()) {
            Path target = sources.resolve(insertion.group(1));
            String text = Files.readString(target);
            String place = insertion.group(2);
            assertTrue(text.contains(place), block);
            Files.writeString(target, text.replace(place, insertion.group(3) + place));
        }
    }

    private static void run(String tool, String... arguments) {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments), tool);
    }
}
