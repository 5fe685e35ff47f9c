package dsim.scenarios.program.jvm.rewrite;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import dsim.node.Hook;
import dsim.node.Unsafe;
import dsim.scenarios.program.ProgramSettings.Edition;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/// The classes of `dsim.node`, as they are in dsim's own jar or directory.
public final class RuntimeClasses {

    private static final String RUNTIME = "dsim/node/";
    private static final String REWRITER = "dsim/scenarios/program/jvm/";

    private RuntimeClasses() {}

    /// Changes with the runtime and with the code that compiles and rewrites classes.
    public static String fingerprint() throws IOException {
        Hasher hash = Hashing.sha256().newHasher();
        for (String file : Iterables.concat(filesBelow(RUNTIME), filesBelow(REWRITER))) {
            hash.putBytes(read(file));
        }
        return hash.hash().toString();
    }

    /// The packages, which other modules have to see.
    public static ImmutableSet<String> packages() throws IOException {
        return filesBelow(RUNTIME).stream()
                .map(file -> file.substring(0, file.lastIndexOf('/')).replace('/', '.'))
                .collect(ImmutableSet.toImmutableSet());
    }

    /// The class files for `java.base`, by their paths.
    static Map<String, byte[]> installed() throws IOException {
        Map<String, String> names = ImmutableMap.of(Type.getInternalName(Unsafe.class), "jdk/internal/misc/Unsafe");
        Map<String, byte[]> classes = new TreeMap<>();
        for (String file : filesBelow(RUNTIME)) {
            ClassReader reader = new ClassReader(read(file));
            if (!names.containsKey(reader.getClassName())) {
                ClassWriter writer = new ClassWriter(0);
                reader.accept(new ClassRemapper(writer, new SimpleRemapper(Opcodes.ASM9, names)), 0);
                classes.put(file, writer.toByteArray());
            }
        }
        return classes;
    }

    static Rules rules(Edition edition) throws IOException {
        return new Rules(
                filesBelow(RUNTIME).stream()
                        .map(RuntimeClasses::load)
                        .flatMap(type -> Stream.of(type.getDeclaredMethods())),
                edition);
    }

    /// The class is not initialized, which only works in a node.
    private static Class<?> load(String file) {
        try {
            return Class.forName(file.replace(".class", "").replace('/', '.'), false, Hook.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] read(String file) throws IOException {
        return Resources.toByteArray(Resources.getResource(Hook.class, "/" + file));
    }

    private static List<String> filesBelow(String folder) throws IOException {
        URL hook = Resources.getResource(Hook.class, "Hook.class");
        if (hook.openConnection() instanceof JarURLConnection jar) {
            return jar.getJarFile().stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.startsWith(folder) && !name.endsWith("/"))
                    .sorted()
                    .toList();
        }
        Path root = Path.of(URI.create(hook.toString()).resolve("../.."));
        try (Stream<Path> files = Files.walk(root.resolve(folder))) {
            return files.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }
}
