package dsim.scenarios.program.jvm;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dsim.node.Refusals;
import dsim.scenarios.program.JavaCommand;
import dsim.scenarios.program.NotStartedException;
import dsim.scenarios.program.jvm.rewrite.ClassFiles;
import dsim.scenarios.program.jvm.rewrite.ProgramRewriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Compiles and rewrites a program, unless the cache has the result for these files. */
final class ProgramBuilder {

    private static final String JAR = Refusals.REWRITTEN_JAR;

    /** Has the main class in its first line, and then the program's own classes. */
    private static final String INDEX = "classes.txt";

    /** A signature would not fit the rewritten classes. */
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]*\\.(SF|RSA|DSA|EC)|META-INF/INDEX.LIST");

    private final Cache cache;
    private final Jdk jdk;
    private final ClassPath program;
    private final Path folder;

    ProgramBuilder(Cache cache, Jdk jdk, ClassPath program, Path folder) {
        this.cache = cache;
        this.jdk = jdk;
        this.program = program;
        this.folder = folder;
    }

    /**
     * Builds the program.
     *
     * @throws NotStartedException if it does not compile, or has no main method
     */
    RewrittenProgram build() throws IOException {
        JavaCommand command = program.command();
        Path own = cache.get(
                "program-"
                        + hash(
                                command.kind()
                                        + command.main()
                                        + command.program().options(),
                                program.files()),
                this::compile);
        List<String> index = Files.readAllLines(own.resolve(INDEX));
        String main = index.get(0);
        Set<String> ownClasses = new TreeSet<>(index.subList(1, index.size()));
        ImmutableList.Builder<Path> path = ImmutableList.<Path>builder().add(own.resolve(JAR));
        String ownPrefix = ownClasses.contains(main) ? "/" : prefixOf(main);
        for (Path jar : program.jars()) {
            Path copy = cache.get(
                    "jar-" + hash(ownPrefix, ImmutableList.of(jar)), directory -> copy(jar, ownPrefix, directory));
            path.add(copy.resolve(JAR));
            ownClasses.addAll(Files.readAllLines(copy.resolve(INDEX)));
        }
        return new RewrittenProgram(path.addAll(program.directories()).build(), main, ImmutableList.copyOf(ownClasses));
    }

    /** In jars, the classes count as the program's own that share up to two names of the main class's package. */
    private static String prefixOf(String main) {
        List<String> names = Splitter.on('.').splitToList(main);
        return names.stream()
                .limit(Math.min(2, names.size() - 1))
                .map(name -> name + "/")
                .collect(Collectors.joining());
    }

    private String hash(String context, List<Path> files) throws IOException {
        Hasher hash = Hashing.sha256().newHasher().putUnencodedChars(jdk.fingerprint() + context);
        for (Path file : files) {
            hash.putUnencodedChars(file.toFile().getName())
                    .putBytes(
                            MoreFiles.asByteSource(file).hash(Hashing.sha256()).asBytes());
        }
        return hash.hash().toString().substring(0, 32);
    }

    private void compile(Path directory) throws IOException {
        Compilation compilation = new Compilation(program, folder);
        Map<String, byte[]> files = compilation.classFiles();
        for (Map.Entry<String, Path> given : program.classFiles().entrySet()) {
            files.putIfAbsent(given.getKey(), Files.readAllBytes(given.getValue()));
        }
        Path plain = directory.resolve("plain.jar");
        ClassFiles.writeJar(plain, files);
        try (URLClassLoader classes = loader(Iterables.concat(ImmutableList.of(plain), program.jars()))) {
            List<String> index = Lists.newArrayList(mainClass(compilation, classes));
            index.addAll(rewrite(files, any -> true, classes));
            Files.write(directory.resolve(INDEX), index);
        }
        ClassFiles.writeJar(directory.resolve(JAR), files);
        Files.delete(plain);
    }

    private String mainClass(Compilation compilation, ClassLoader classes) {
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

    private static String required(String name, Compilation compilation, ClassLoader classes) {
        if (classes.getResource(name.replace('.', '/') + ".class") == null) {
            throw compilation.hasErrors()
                    ? compilation.failure(Optional.empty())
                    : new NotStartedException("the class path has no class " + name
                            + ": name it with its package, and its directory or jar with -cp");
        } else if (!ClassFiles.hasMain(classes, name)) {
            throw withoutMain(name);
        }
        return name.replace('/', '.');
    }

    private static NotStartedException withoutMain(String name) {
        return new NotStartedException(name + " has no method 'public static void main(String[] args)'");
    }

    private void copy(Path jar, String ownPrefix, Path directory) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream()
                    .filter(each -> !SIGNATURE.matcher(each.getName()).matches())
                    .toList()) {
                files.putIfAbsent(entry.getName(), zip.getInputStream(entry).readAllBytes());
            }
        }
        if (files.containsKey(JarFile.MANIFEST_NAME)) { // its class path leads to jars that are not rewritten
            Manifest manifest = new Manifest(new ByteArrayInputStream(files.get(JarFile.MANIFEST_NAME)));
            manifest.getMainAttributes().remove(Attributes.Name.CLASS_PATH);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            manifest.write(bytes);
            files.put(JarFile.MANIFEST_NAME, bytes.toByteArray());
        }
        try (URLClassLoader classes = loader(program.jars())) {
            Files.write(
                    directory.resolve(INDEX),
                    rewrite(
                            files,
                            file -> ownPrefix.isEmpty() ? !file.contains("/") : file.startsWith(ownPrefix),
                            classes));
        }
        ClassFiles.writeJar(directory.resolve(JAR), files);
    }

    /** Rewrites the class files among these, and returns the outermost classes of the program's own. */
    private static Set<String> rewrite(Map<String, byte[]> files, Predicate<String> isOwn, ClassLoader classes)
            throws IOException {
        ProgramRewriter rewriter = new ProgramRewriter(classes);
        Set<String> ownClasses = new TreeSet<>();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            String name = file.getKey();
            if (name.endsWith(".class") && !name.matches("__MACOSX/.*|(.*/)?(module-info|\\._.*)\\.class")) {
                try {
                    file.setValue(rewriter.rewrite(file.getValue(), isOwn.test(name)));
                } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                    throw new NotStartedException(name + " is no valid class file for JDK " + Jdk.version());
                }
                if (isOwn.test(name)) {
                    ownClasses.add(name.replaceFirst("(\\$.*)?\\.class$", "").replace('/', '.'));
                }
            }
        }
        return ownClasses;
    }

    /** It only reads the classes as resources. */
    private static URLClassLoader loader(Iterable<Path> jars) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
