package dsim.scenarios.program.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.scenarios.program.HostClassPath;
import dsim.scenarios.program.JavaCommand;
import dsim.scenarios.program.NotStartedException;
import dsim.scenarios.program.ProgramSettings.Edition;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The code that a command line runs: its sources, class files and jars. Finding them runs and compiles nothing.
final class ClassPath {

    static final int DEPTH_MAX = 16;
    private static final Pattern NAME = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$]*");

    private final JavaCommand command;
    private final Edition edition;
    private final Optional<JavaSourceFile> mainSource;
    private final Set<Path> entries = new LinkedHashSet<>();
    private final Set<Path> directories = new LinkedHashSet<>();
    private final Set<Path> jars = new LinkedHashSet<>();
    private final Map<Path, JavaSourceFile> sources = new LinkedHashMap<>();

    /// The class files, by their paths relative to their directory of the class path.
    private final Map<String, Path> classFiles = new TreeMap<>();

    /// The names in the sources and classes so far. Only a directory with such a name can be one of their packages.
    private final Set<String> names = new HashSet<>();

    /// The paths of the command start from the folder.
    ClassPath(JavaCommand command, Path folder, Edition edition) throws IOException {
        this.edition = edition;
        this.command = command;
        this.mainSource = mainSource(command, folder, edition);
        if (mainSource.isPresent()) {
            add(mainSource.get());
            addDirectory(mainSource.get().root());
        } else if (command.kind() == JavaCommand.Kind.JAR) {
            addJar(folder.resolve(command.main()));
        }
        addNames(command.main());
        for (String entry : HostClassPath.orThatOf(command, folder)) {
            addEntry(folder, entry);
        }
        int known = -1;
        while (known < names.size()) {
            known = names.size();
            for (Path directory : directories) {
                search(directory, directory, 0);
            }
        }
    }

    static Optional<JavaSourceFile> mainSource(JavaCommand command, Path folder, Edition edition) throws IOException {
        return command.kind() == JavaCommand.Kind.SOURCE
                ? Optional.of(new JavaSourceFile(folder.resolve(command.main()).toRealPath(), edition))
                : Optional.empty();
    }

    /// Adds an entry. As in Java, an entry that does not exist is no error.
    private void addEntry(Path folder, String entry) throws IOException {
        if (entry.endsWith("*")) {
            for (File file : list(folder.resolve(entry.substring(0, entry.length() - 1)))) {
                if (file.getName().matches(".*\\.(jar|JAR)")) {
                    addJar(file.toPath());
                }
            }
        } else if (Files.isDirectory(folder.resolve(entry))) {
            addDirectory(folder.resolve(entry).toRealPath());
        } else {
            addJar(folder.resolve(entry));
        }
    }

    private void addDirectory(Path directory) {
        directories.add(directory);
        entries.add(directory);
    }

    /// Adds a jar, and the entries that its manifest names.
    private void addJar(Path jar) throws IOException {
        if (Files.isRegularFile(jar) && jars.add(jar.toRealPath())) {
            entries.add(jar.toRealPath());
            for (String entry : Splitter.on(' ').omitEmptyStrings().split(attribute(jar, Attributes.Name.CLASS_PATH))) {
                addEntry(requireNonNull(jar.getParent()), entry.replace("%20", " "));
            }
        }
    }

    /// A value of the manifest of a jar; empty if it has none.
    static String attribute(Path jar, Attributes.Name name) {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            Manifest manifest = file.getManifest();
            return manifest == null
                    ? ""
                    : Strings.nullToEmpty(manifest.getMainAttributes().getValue(name))
                            .strip();
        } catch (IOException e) {
            throw new NotStartedException("'" + jar.getFileName() + "' is no valid jar: " + e.getMessage());
        }
    }

    static List<File> list(Path directory) {
        return Stream.of(Objects.requireNonNullElse(directory.toFile().listFiles(File::canRead), new File[0]))
                .sorted()
                .toList();
    }

    /// Below the top, a source counts only in the directory of its package, so that other projects there do not.
    private void search(Path root, Path directory, int depth) throws IOException {
        for (File entry : list(directory)) {
            Path file = entry.toPath();
            if (entry.isDirectory()) {
                if (depth < DEPTH_MAX && names.contains(entry.getName())) {
                    search(root, file, depth + 1);
                }
            } else if (JavaSourceFile.isSource(entry.getName()) && entry.isFile() && !sources.containsKey(file)) {
                JavaSourceFile source = new JavaSourceFile(file, edition);
                if (depth == 0 || source.root().equals(root)) {
                    add(source);
                }
            } else if (entry.getName().endsWith(".class") && entry.isFile() && !isCompiledSource(file)) {
                addClass(root.relativize(file).toString(), file);
            }
        }
    }

    /// A class file has its own name in it, which its path has to be.
    private void addClass(String path, Path file) throws IOException {
        if (!classFiles.containsKey(path)) {
            String content = new String(Files.readAllBytes(file), UTF_8);
            if (content.contains(path.substring(0, path.lastIndexOf('.')))) {
                classFiles.put(path, file);
                addNames(content);
            }
        }
    }

    /// Whether a class file lies beside its source. An earlier `javac` has left it there, so it may be out of date.
    static boolean isCompiledSource(Path file) {
        return file.toString().endsWith(".class")
                && Files.exists(
                        file.resolveSibling(file.toFile().getName().replaceFirst("(\\$.*)?\\.class$", ".java")));
    }

    private void add(JavaSourceFile source) {
        sources.put(source.file(), source);
        addNames(source.text());
    }

    /// In a class file, the name of a type follows an `L`, or the byte of its length.
    private void addNames(String text) {
        NAME.matcher(text)
                .results()
                .map(MatchResult::group)
                .forEach(name -> Collections.addAll(names, name, name.substring(1)));
    }

    JavaCommand command() {
        return command;
    }

    /// The file that the command names, or that has the name of its class.
    Optional<JavaSourceFile> mainSource() {
        String name = command.main().replace('.', '/');
        return mainSource.or(() -> sources.values().stream()
                .filter(source -> Path.of(
                                source.packagePath(), source.file().toFile().getName())
                        .equals(Path.of(name + ".java")))
                .findFirst());
    }

    /// The directories and jars, in the order of the command.
    Set<Path> entries() {
        return entries;
    }

    Edition edition() {
        return edition;
    }

    /// Where resources are.
    Set<Path> directories() {
        return directories;
    }

    Set<Path> jars() {
        return jars;
    }

    Collection<JavaSourceFile> sources() {
        return sources.values();
    }

    Map<String, Path> classFiles() {
        return classFiles;
    }

    /// All files with code.
    List<Path> files() {
        return ImmutableList.copyOf(Iterables.concat(sources.keySet(), classFiles.values(), jars));
    }
}
