package dsim.scenarios.program.jvm;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import dsim.node.Refusals;
import dsim.scenarios.program.NotStartedException;
import dsim.scenarios.program.ProgramSettings.Edition;
import dsim.scenarios.program.jvm.rewrite.ClassFiles;
import dsim.scenarios.program.jvm.rewrite.ProgramRewriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The class path up to edition 3: a jar with the program's classes, copies of its jars, all rewritten, and then its
/// directories.
final class RewrittenJars {

    private static final String JAR = Refusals.REWRITTEN_JAR;

    /// A signature would not fit the rewritten classes.
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]*\\.(SF|RSA|DSA|EC)|META-INF/INDEX.LIST");

    private RewrittenJars() {}

    static ImmutableList<Path> classPath(Cache cache, BuiltProgram program) throws IOException {
        ImmutableList.Builder<Path> path = ImmutableList.builder();
        path.add(cache.get("own-" + program.key(), directory -> write(ownFiles(program), program, directory))
                .resolve(JAR));
        for (Path jar : program.given().jars()) {
            String name = "jar-" + CacheKeys.of(program.key(), ImmutableList.of(jar));
            path.add(cache.get(name, directory -> write(filesOf(jar), program, directory))
                    .resolve(JAR));
        }
        return path.addAll(program.given().directories()).build();
    }

    private static Map<String, byte[]> ownFiles(BuiltProgram program) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (Map.Entry<String, Path> given : program.given().classFiles().entrySet()) {
            files.put(given.getKey(), Files.readAllBytes(given.getValue()));
        }
        for (Path file :
                Iterables.filter(MoreFiles.fileTraverser().breadthFirst(program.compiled()), Files::isRegularFile)) {
            files.put(program.compiled().relativize(file).toString(), Files.readAllBytes(file));
        }
        return files;
    }

    private static Map<String, byte[]> filesOf(Path jar) throws IOException {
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
        return files;
    }

    private static void write(Map<String, byte[]> files, BuiltProgram program, Path directory) throws IOException {
        try (URLClassLoader classes = ClassFiles.loader(program.classPath())) {
            ProgramRewriter rewriter = new ProgramRewriter(classes, Edition.THIRD);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                String name = file.getKey();
                if (name.endsWith(".class") && !name.matches("__MACOSX/.*|(.*/)?(module-info|\\._.*)\\.class")) {
                    try {
                        file.setValue(rewriter.rewrite(file.getValue(), program.isOwn(name)));
                    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
                        throw new NotStartedException(name + " is no valid class file for JDK " + Jdk.version());
                    }
                }
            }
        }
        ClassFiles.writeJar(directory.resolve(JAR), files);
    }
}
