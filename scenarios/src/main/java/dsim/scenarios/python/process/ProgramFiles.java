package dsim.scenarios.python.process;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.scenarios.python.PythonCommand;
import dsim.scenarios.python.Template;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the files of a program without running it: its source file, and the modules and data near it whose names are made of
 * words that its sources, arguments or input contain. So reports and scenarios in the same directory do not count. Installed
 * packages are not covered.
 */
final class ProgramFiles {

    private static final int DEPTH_MAX = 6;
    private static final Splitter WORDS = Splitter.onPattern("\\P{L}+").omitEmptyStrings();
    private static final Pattern LEAVES_DIRECTORY = Pattern.compile("sys\\.path|['\"/]\\.\\.[/'\"]|\\.parent\\.parent");
    private static final ImmutableSet<String> LISTINGS =
            ImmutableSet.of("glob", "rglob", "listdir", "scandir", "iterdir");

    private final Set<String> words = new HashSet<>(ImmutableList.of("py", "init"));
    private final Set<Path> directories = new LinkedHashSet<>();
    private final SortedSet<Path> files = new TreeSet<>();
    private boolean leavesDirectory;

    private ProgramFiles() {}

    /** The files of the nodes of one group. */
    static SortedSet<Path> of(Collection<PythonNode> nodes, List<String> typed) throws IOException {
        ProgramFiles search = new ProgramFiles();
        for (PythonNode node : nodes) {
            search.start(node, typed);
        }
        int known;
        do {
            known = search.files.size();
            search.searchAll();
        } while (search.files.size() > known);
        return search.files;
    }

    private void start(PythonNode node, List<String> typed) throws IOException {
        directories.add(node.cwd());
        directories.add(Objects.requireNonNull(node.script().getParent()));
        add(node.script());
        read(node.script());
        PythonCommand command = node.command();
        List<String> input = Lists.transform(node.config().input(), Template::text);
        for (String text :
                Iterables.concat(command.arguments(), command.environment().values(), input, typed)) {
            WORDS.split(text + " " + node.name()).forEach(words::add);
            File named =
                    text.startsWith("/") ? new File(text) : new File(node.cwd().toFile(), text);
            if (named.isFile()) {
                add(named.toPath().normalize());
            }
        }
    }

    private void searchAll() throws IOException {
        for (Path directory : directories) {
            search(directory, 0);
            if (leavesDirectory && directory.getParent() != null) {
                search(directory.getParent(), 0);
            }
        }
    }

    private void search(Path directory, int depth) throws IOException {
        for (String name : Objects.requireNonNullElse(directory.toFile().list(), new String[0])) {
            if (isNamed(name) || isListed(name, depth)) {
                Path entry = directory.resolve(name);
                if (Files.isRegularFile(entry) && Files.isReadable(entry)) {
                    add(entry);
                } else if (depth < DEPTH_MAX && isOfProgram(entry)) {
                    search(entry, depth + 1);
                }
            }
        }
    }

    private boolean isNamed(String name) {
        return words.containsAll(WORDS.splitToList(name));
    }

    /** A program that lists directories may read files of which it names only the directory or the extension. */
    private boolean isListed(String name, int depth) {
        return !Collections.disjoint(words, LISTINGS)
                && (depth > 0 || words.contains(name.substring(name.lastIndexOf('.') + 1)));
    }

    private boolean isOfProgram(Path directory) {
        return !directories.contains(directory)
                && !directory.getFileName().toString().matches("\\..*|dsim-runs|__pycache__")
                && !Files.exists(directory.resolve("pyvenv.cfg"))
                && directory.getNameCount() > 1;
    }

    private void add(Path file) throws IOException {
        if (files.add(file) && file.toString().endsWith(".py")) {
            read(file);
        }
    }

    private void read(Path source) throws IOException {
        String text = new String(Files.readAllBytes(source), StandardCharsets.UTF_8);
        WORDS.split(text).forEach(words::add);
        leavesDirectory |= LEAVES_DIRECTORY.matcher(text).find();
    }
}
