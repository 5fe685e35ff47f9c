package dsim.scenarios.program.jvm;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Splitter;
import java.io.File;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Finds the data of a program without running it: the files whose names are made of words in its string literals,
/// arguments or input. So reports and scenarios in the same directory do not count. Digits are left out, since programs
/// compute them.
final class DataFiles {

    private static final int DEPTH_MAX = 6;
    private static final String NOT_DATA = "\\..*|dsim-.*";
    private static final Splitter WORDS = Splitter.onPattern("\\P{L}+").omitEmptyStrings();
    private static final Pattern LITERAL = Pattern.compile("\"[^\"\\n]*\"");
    private static final Pattern LISTS = Pattern.compile("\\.(?:listFiles|list|walk|newDirectoryStream)\\(");

    private final Set<String> words = new HashSet<>();
    private final Set<Path> directories = new LinkedHashSet<>();
    private final SortedSet<Path> files = new TreeSet<>();
    private boolean lists;
    private boolean leavesDirectory;

    void addProgram(ClassPath program) {
        directories.addAll(program.directories());
        for (JavaSourceFile source : program.sources()) {
            LITERAL.matcher(source.text()).results().forEach(found -> addText(found.group()));
            WORDS.split(source.packagePath()).forEach(words::add);
            lists |= LISTS.matcher(source.text()).find();
        }
    }

    /// Adds all files in the directories that the class path names, except those in which the user works.
    void addResources(ClassPath program, Path folder, Path cwd) {
        words.add("properties"); // a ResourceBundle is named without it
        for (Path directory : program.directories()) {
            if (!folder.startsWith(directory) && !cwd.startsWith(directory)) {
                addAll(directory, 0);
            }
        }
    }

    private void addAll(Path directory, int depth) {
        for (File entry : ClassPath.list(directory)) {
            boolean isData = !entry.getName().matches(NOT_DATA) && !ClassPath.isCompiledSource(entry.toPath());
            if (isData && entry.isFile()) {
                files.add(entry.toPath());
            } else if (isData && depth < ClassPath.DEPTH_MAX) {
                addAll(entry.toPath(), depth + 1);
            }
        }
    }

    /// Adds a working directory, with the texts that a node gets there.
    void addNode(Path cwd, Iterable<String> texts) {
        directories.add(cwd);
        for (String text : texts) {
            addText(text);
            File named = text.startsWith("/") ? new File(text) : new File(cwd.toFile(), text);
            if (named.isFile()) { // unlike Path, File accepts any text
                files.add(named.toPath().normalize());
            }
        }
    }

    private void addText(String text) {
        WORDS.split(text).forEach(words::add);
        leavesDirectory |= text.contains("../");
    }

    SortedSet<Path> find() {
        for (Path directory : directories) {
            search(directory, 0);
            if (leavesDirectory && directory.getNameCount() > 1) {
                search(requireNonNull(directory.getParent()), 0);
            }
        }
        return files;
    }

    /// A program that lists directories may read files of which it names only the directory.
    private void search(Path directory, int depth) {
        for (File entry : ClassPath.list(directory)) {
            boolean isNamed = words.containsAll(WORDS.splitToList(entry.getName()));
            if (entry.isDirectory()) {
                if (isNamed
                        && depth < DEPTH_MAX
                        && !entry.getName().matches(NOT_DATA)
                        && !directories.contains(entry.toPath())) {
                    search(entry.toPath(), depth + 1);
                }
            } else if (entry.isFile()
                    && (isNamed || (lists && depth > 0))
                    && !entry.getName().endsWith(".class")) {
                files.add(entry.toPath());
            }
        }
    }
}
