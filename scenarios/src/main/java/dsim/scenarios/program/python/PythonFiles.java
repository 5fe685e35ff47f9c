package dsim.scenarios.program.python;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dsim.scenarios.program.PythonCommand;
import dsim.scenarios.program.Template;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the files of a program without running it: its source file, the modules near it that it imports, and the data
/// whose names are made of words in its string literals, arguments or input. So reports and scenarios in the same
/// directory do not count. It enters only directories that the program imports or names, and no installation of Python
/// or of packages.
final class PythonFiles {

    private static final int DEPTH_MAX = 6;
    private static final Splitter WORDS = Splitter.onPattern("\\P{L}+").omitEmptyStrings();
    private static final Splitter NAMES =
            Splitter.onPattern("[^\\p{L}\\p{N}_]+").omitEmptyStrings();
    private static final Pattern IMPORT = Pattern.compile("\\b(?:from\\h+\\S+\\h+)?import\\b\\h*(?:\\([^)]*|.*)");
    private static final Pattern LITERAL = Pattern.compile("'[^'\\n]*'|\"[^\"\\n]*\"");
    private static final Pattern IMPORTS_BY_NAME = Pattern.compile("importlib|__import__|runpy|\\bexec\\(");
    private static final Pattern LEAVES_DIRECTORY =
            Pattern.compile("\\.\\./|join\\(.*['\"]\\.\\.['\"]|\\.parent\\.parent");
    private static final Pattern GOES_UP = Pattern.compile("['\"/]\\.\\.|dirname|pardir|parent|path\\.split");
    private static final Pattern LISTS = Pattern.compile("(?:glob|listdir|scandir|iterdir|os\\.walk)\\(");

    /// The files that mark a virtual environment, an environment of conda, or the library of a Python.
    private static final ImmutableList<String> INSTALLATION =
            ImmutableList.of("pyvenv.cfg", "conda-meta", "lib-dynload", "encodings/aliases.py");

    /// The words in the names of modules, and in the names of other files. Digits are left out, since programs compute
    /// them.
    private final Set<String> moduleWords = new HashSet<>(ImmutableList.of("py", "init"));

    private final Set<String> dataWords = new HashSet<>();

    /// The names in import statements, as they are written.
    private final Set<String> imported = new HashSet<>();

    private final Set<Path> directories = new LinkedHashSet<>();
    private final SortedSet<Path> files = new TreeSet<>();
    private boolean importsByName;
    private boolean leavesDirectory;
    private boolean lists;

    private PythonFiles() {}

    /// The files of the nodes of one group.
    static SortedSet<Path> of(Collection<PythonNode> nodes, List<String> typed) throws IOException {
        PythonFiles search = new PythonFiles();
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
        PythonCommand command = node.command();
        WORDS.split(command.module()).forEach(moduleWords::add);
        NAMES.split(command.module()).forEach(imported::add);
        Optional<Path> script = node.script();
        if (script.isPresent()) {
            directories.add(Objects.requireNonNull(script.get().getParent()));
            addSource(script.get());
        } else {
            importsByName = true; // a tool such as unittest or flask imports the module that an argument names
        }
        List<String> input = Lists.transform(node.node().config().input(), Template::text);
        addText(node.node().name());
        for (String text :
                Iterables.concat(command.arguments(), command.environment().values(), input, typed)) {
            addText(text);
            File named =
                    text.startsWith("/") ? new File(text) : new File(node.cwd().toFile(), text);
            if (named.isFile()) { // unlike Path, File accepts any text
                addData(named.toPath().normalize());
            }
        }
    }

    private void searchAll() throws IOException {
        for (Path directory : directories) {
            search(directory, 0);
            if (leavesDirectory && directory.getNameCount() > 1) {
                search(Objects.requireNonNull(directory.getParent()), 0);
            }
        }
    }

    private void search(Path directory, int depth) throws IOException {
        for (File entry : Objects.requireNonNullElse(directory.toFile().listFiles(File::canRead), new File[0])) {
            List<String> words = WORDS.splitToList(entry.getName());
            if (entry.isDirectory()) {
                boolean isNamed = imported.contains(entry.getName()) || dataWords.containsAll(words);
                if (depth < DEPTH_MAX && isNamed && mayEnter(entry)) {
                    search(entry.toPath(), depth + 1);
                }
            } else if (entry.getName().endsWith(".py")) {
                if ((importsByName ? Sets.union(moduleWords, dataWords) : moduleWords).containsAll(words)) {
                    addFoundSource(entry.toPath());
                }
            } else if (entry.isFile() && isData(words, depth)) {
                addData(entry.toPath());
            }
        }
    }

    /// A program that lists directories may read files of which it names only the directory or the extension.
    private boolean isData(List<String> words, int depth) {
        return dataWords.containsAll(words) || (lists && (depth > 0 || dataWords.contains(words.getLast())));
    }

    private boolean mayEnter(File directory) {
        return !directories.contains(directory.toPath())
                && !directory
                        .getName()
                        .matches("\\..*|dsim-runs|dsim-python-.*|__pycache__|(site|dist)-packages|node_modules")
                && INSTALLATION.stream().noneMatch(landmark -> new File(directory, landmark).exists());
    }

    private void addText(String text) {
        WORDS.split(text).forEach(dataWords::add);
    }

    /// A database of SQLite includes its log.
    private void addData(Path file) {
        Stream.of("", "-wal", "-journal")
                .map(suffix -> Path.of(file + suffix))
                .filter(Files::isRegularFile)
                .forEach(each -> files.add(each));
    }

    /// Another process may remove a file after its directory was listed.
    private void addFoundSource(Path source) throws IOException {
        try {
            addSource(source);
        } catch (NoSuchFileException _) {
            files.remove(source);
        }
    }

    private void addSource(Path source) throws IOException {
        if (files.add(source)) {
            String text = new String(Files.readAllBytes(source), StandardCharsets.UTF_8).replaceAll("\\\\\\R", " ");
            IMPORT.matcher(text).results().forEach(found -> {
                WORDS.split(found.group()).forEach(moduleWords::add);
                NAMES.split(found.group()).forEach(imported::add);
            });
            LITERAL.matcher(text).results().forEach(found -> addText(found.group()));
            importsByName |= IMPORTS_BY_NAME.matcher(text).find();
            leavesDirectory |= LEAVES_DIRECTORY.matcher(text).find()
                    || (text.contains("sys.path") && GOES_UP.matcher(text).find());
            lists |= LISTS.matcher(text).find();
        }
    }
}
