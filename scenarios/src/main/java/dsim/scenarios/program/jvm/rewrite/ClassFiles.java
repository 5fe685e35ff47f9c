package dsim.scenarios.program.jvm.rewrite;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Reads class files without loading them, and writes jars. */
public final class ClassFiles {

    private ClassFiles() {}

    /** The declarations of a class with a name such as {@code java/lang/Thread}; empty if there is none. */
    static Optional<ClassNode> read(ClassLoader classes, String name) {
        try (InputStream bytes = classes.getResourceAsStream(name + ".class")) {
            if (bytes == null) {
                return Optional.empty();
            }
            ClassNode type = new ClassNode();
            new ClassReader(bytes).accept(type, ClassReader.SKIP_CODE);
            return Optional.of(type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a class has or inherits a method with which the running JDK can start a program. */
    public static boolean hasMain(ClassLoader classes, String name) {
        return read(classes, name.replace('.', '/'))
                .filter(type -> type.methods.stream().anyMatch(ClassFiles::isMain)
                        || type.superName != null && hasMain(classes, type.superName))
                .isPresent();
    }

    private static boolean isMain(MethodNode method) {
        boolean isClassic = Code.isStatic(method) && (method.access & Opcodes.ACC_PUBLIC) != 0;
        return method.name.equals("main")
                && (Runtime.version().feature() >= 25
                        ? method.desc.matches("\\((\\[Ljava/lang/String;)?\\)V")
                        : isClassic && method.desc.equals("([Ljava/lang/String;)V"));
    }

    /** Writes a jar without compression, from which a JVM starts faster. */
    public static void writeJar(Path jar, Map<String, byte[]> files) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            out.setMethod(ZipOutputStream.STORED);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                CRC32 checksum = new CRC32();
                checksum.update(file.getValue());
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setSize(file.getValue().length);
                entry.setCrc(checksum.getValue());
                entry.setTime(0);
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
    }
}
