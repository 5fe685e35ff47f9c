package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.CharMatcher;
import com.google.common.util.concurrent.Uninterruptibles;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Page;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Does each lab that `docs/labs.md` lists as its reader would, with the servers in the background and on free ports.
/// `-Dpages=REGEX` selects some of the labs' pages.
@Tag("proof")
class LabsPageIT {

    private static final Path INDEX = Path.of("docs/labs.md");

    private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[.*?]\\((.*?)\\)");
    private static final Pattern COMMAND = Pattern.compile("dsim (.*?)(?: +# exit (\\d+)| +#.*)?");
    private static final Pattern IN_TERMINAL = Pattern.compile("dsim (.*?) +# (terminal \\d)");
    private static final Pattern CTRL_C = Pattern.compile("# press Ctrl-C in (terminal \\d)");
    private static final Pattern LIVE = Pattern.compile("^dsim live | --live | terminal \\d");
    private static final Pattern OWN_PORT = Pattern.compile("(?<=--listen 127\\.0\\.0\\.1:|--port )\\d{4,5}");
    private static final Pattern SERVER_PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d{4,5}");

    /// The ports of live runs, and times that they have measured to the millisecond or better.
    private static final Pattern VARYING =
            Pattern.compile("(?<=127\\.0\\.0\\.1:|127\\.0\\.0\\.1', )\\d+|[-+−]?\\d+\\.\\d{3,}(?= m?s\\b)");

    private final Map<String, Running> terminals = new LinkedHashMap<>();
    private final StringBuilder printed = new StringBuilder();

    /// The servers by the ports that the page gives them. They really listen at ports that the operating system has
    /// chosen.
    private final Map<String, Running> servers = new HashMap<>();

    /// The page's files by name. A file is written when a command needs it, because only then are the ports in it
    /// known.
    private final Map<String, String> files = new HashMap<>();

    private String lastCommand = "";

    @TempDir
    private Path directory;

    /// The pages in the table of the index.
    static List<Page> all() throws IOException {
        List<Page> pages = new ArrayList<>();
        for (Matcher row = ROW.matcher(Files.readString(INDEX)); row.find(); ) {
            pages.add(Page.read(INDEX.resolveSibling(row.group(1)).normalize()));
        }
        return pages;
    }

    static Stream<Page> labs() throws IOException {
        Pattern selected = Pattern.compile(System.getProperty("pages", ""));
        return all().stream().filter(page -> selected.matcher(page.toString()).find());
    }

    @AfterEach
    void closeTerminals() {
        terminals.values().forEach(Running::close);
    }

    @ParameterizedTest
    @MethodSource("labs")
    void printsWhatThePageShows(Page page) throws IOException {
        for (Page.Block block : page.blocks()) {
            Matcher file = DocsTest.FILE.matcher(block.text());
            if (block.language().equals("sh")) {
                for (String line : block.text().lines().toList()) {
                    type(line);
                }
            } else if (block.language().equals("output")) {
                for (String line :
                        block.text().lines().map(LabsPageIT::collapsed).toList()) {
                    if (!line.equals("...")) {
                        expect(line);
                    }
                }
            } else if (file.matches()) {
                files.put(file.group(1), block.text());
            }
        }
    }

    private String withRealPorts(String text) {
        return SERVER_PORT
                .matcher(OWN_PORT.matcher(text).replaceAll("0"))
                .replaceAll(port -> Integer.toString(
                        Objects.requireNonNull(servers.get(port.group()), text).port()));
    }

    private void type(String written) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            if (written.contains(file.getKey())) {
                Files.writeString(directory.resolve(file.getKey()), withRealPorts(file.getValue()));
            }
        }
        lastCommand = written;
        String line = withRealPorts(written);
        Matcher start = IN_TERMINAL.matcher(line);
        Matcher stop = CTRL_C.matcher(line);
        Shell shell = Shell.in(directory);
        if (start.matches()) {
            Running command = shell.start(words(start.group(1)));
            assertNull(terminals.put(start.group(2), command), "the terminal is busy: " + line);
            command.prints("LIVE ");
            OWN_PORT.matcher(written).results().forEach(port -> servers.put(port.group(), command));
        } else if (stop.matches()) {
            keep(Objects.requireNonNull(terminals.remove(stop.group(1))).stop(), ExitCode.OK);
        } else {
            Matcher command = COMMAND.matcher(line);
            assertTrue(command.matches(), line);
            keep(
                    shell.run(words(command.group(1))),
                    command.group(2) == null ? ExitCode.OK : Integer.parseInt(command.group(2)));
        }
    }

    private void keep(Shell.Said said, int expectedExitCode) {
        said.assertSays(expectedExitCode);
        printed.append(said.out()).append(said.err());
    }

    private String[] words(String arguments) {
        return LocalCommand.checked(directory, DocsTest.words(arguments + " --brief"));
    }

    /// A simulation is repeatable, so the page must show each of its numbers exactly.
    private void expect(String line) throws IOException {
        if (LIVE.matcher(lastCommand).find()) {
            await(masked(line));
        } else {
            assertTrue(
                    (" " + collapsed(printed.toString()) + " ").contains(" " + line + " "),
                    () -> "'" + line + "' is missing in:\n" + printed);
        }
    }

    /// A measurement is repeated, because it is a snapshot: one seed may still list a peer that the other seed has just
    /// removed.
    private void await(String line) throws IOException {
        long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (!masked(output()).contains(line)) {
            assertTrue(
                    !terminals.isEmpty() && System.nanoTime() < deadline,
                    () -> "'" + line + "' is missing in:\n" + output());
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(200));
            if (lastCommand.startsWith("dsim measure ")) {
                type(lastCommand);
            }
        }
    }

    private String output() {
        return printed + terminals.values().stream().map(Running::printed).collect(Collectors.joining());
    }

    private static String collapsed(String text) {
        return CharMatcher.whitespace().trimAndCollapseFrom(text, ' ');
    }

    private static String masked(String text) {
        return VARYING.matcher(collapsed(text)).replaceAll("#");
    }
}
