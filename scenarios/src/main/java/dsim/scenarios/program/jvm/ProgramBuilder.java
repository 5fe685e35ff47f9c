package dsim.scenarios.program.jvm;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import dsim.scenarios.program.JavaCommand;
import dsim.scenarios.program.NotStartedException;
import dsim.scenarios.program.jvm.rewrite.ClassFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Compiles a program, unless the cache has the result for these files.
///
/// The class path begins with the compiled sources. Next comes the root folder of the main file's package, and then the
/// entries of `-cp` in their order.
record ProgramBuilder(Cache cache, Jdk jdk, ClassPath program, Path folder) {

    private static final String CLASSES = "classes";

    /// Has the main class in its first line, and then the program's own classes.
    private static final String INDEX = "classes.txt";

    /// Builds the program.
    ///
    /// @throws NotStartedException if it does not compile, or has no main method
    BuiltProgram build() throws IOException {
        JavaCommand command = program.command();
        String key = CacheKeys.of(
                jdk.fingerprint()
                        + command.kind()
                        + command.main()
                        + command.program().options()
                        + command.classPath(),
                program.files());
        Path entry = cache.get("program-" + key, this::compile);
        List<String> index = Files.readAllLines(entry.resolve(INDEX));
        return new BuiltProgram(
                key,
                program,
                entry.resolve(CLASSES),
                index.getFirst(),
                ImmutableSet.copyOf(index.subList(1, index.size())));
    }

    private void compile(Path directory) throws IOException {
        Compilation compilation = new Compilation(program, folder);
        Path compiled = Files.createDirectory(directory.resolve(CLASSES));
        Map<String, byte[]> files = compilation.classFiles();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            MoreFiles.createParentDirectories(compiled.resolve(file.getKey()));
            Files.write(compiled.resolve(file.getKey()), file.getValue());
        }
        try (URLClassLoader classes =
                ClassFiles.loader(Iterables.concat(ImmutableList.of(compiled), program.entries()))) {
            String main = mainClass(compilation, classes);
            List<String> index = Lists.newArrayList(main);
            index.addAll(ownClasses(
                    main, Sets.union(files.keySet(), program.classFiles().keySet())));
            Files.write(directory.resolve(INDEX), index);
        }
    }

    /// If the main class is in a jar, the classes in jars that share up to two names of its package count too.
    private Set<String> ownClasses(String main, Set<String> files) throws IOException {
        Set<String> own =
                files.stream().map(BuiltProgram::outermostClass).collect(Collectors.toCollection(TreeSet::new));
        if (!own.contains(main)) {
            List<String> names = Splitter.on('.').splitToList(main);
            String prefix = String.join("/", names.subList(0, Math.min(2, names.size() - 1))) + "/";
            for (Path jar : program.jars()) {
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    zip.stream()
                            .map(ZipEntry::getName)
                            .filter(file -> names.size() == 1 ? !file.contains("/") : file.startsWith(prefix))
                            .filter(file -> file.endsWith(".class"))
                            .forEach(file -> own.add(BuiltProgram.outermostClass(file)));
                }
            }
        }
        return own;
    }

    private String mainClass(Compilation compilation, ClassLoader classes) throws IOException {
        JavaCommand command = program.command();
        String named = command.main();
        return switch (command.kind()) {
            case REGISTRY -> named;
            case SOURCE ->
                compilation.classesOfMain().stream()
                        .filter(name -> ClassFiles.hasMain(classes, name))
                        .min(Comparator.comparing(name ->
                                !("/" + named).endsWith("/" + name.substring(name.lastIndexOf('.') + 1) + ".java")))
                        .orElseThrow(() -> withoutMain(named));
            case JAR -> {
                String stated = ClassPath.attribute(folder.resolve(named), Attributes.Name.MAIN_CLASS);
                if (stated.isEmpty()) {
                    throw new NotStartedException(
                            named + " names no Main-Class in its manifest: write '-cp " + named + " CLASS'");
                }
                yield required(stated, compilation, classes);
            }
            case CLASS -> required(named, compilation, classes);
        };
    }

    private static String required(String name, Compilation compilation, ClassLoader classes) throws IOException {
        try (InputStream bytes = classes.getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (bytes == null) {
                throw compilation.hasErrors()
                        ? compilation.failure(Optional.empty())
                        : new NotStartedException("the class path has no class " + name
                                + ": name it with its package, and its directory or jar with -cp");
            }
            ClassFiles.requireRunnable(name, bytes.readAllBytes());
        }
        if (!ClassFiles.hasMain(classes, name)) {
            throw withoutMain(name);
        }
        return name.replace('/', '.');
    }

    private static NotStartedException withoutMain(String name) {
        return new NotStartedException(name + " has no method 'public static void main(String[] args)'");
    }
}
