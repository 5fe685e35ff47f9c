package dsim.scenarios.program.jvm;

import com.google.common.primitives.Bytes;
import dsim.node.StoredClass;
import dsim.scenarios.program.ProgramSettings.Edition;
import dsim.scenarios.program.jvm.rewrite.ClassFiles;
import dsim.scenarios.program.jvm.rewrite.ProgramRewriter;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/// A directory of the cache in which nodes look up the classes that they define. It gets a class when a node has missed
/// it.
final class RewrittenClasses implements AutoCloseable {

    private final Path directory;
    private final URLClassLoader classes;
    private final Predicate<String> isOwn;
    private final Edition edition;
    private @Nullable ProgramRewriter rewriter;

    /// The name of the directory has to follow from the class path, the test and the edition.
    RewrittenClasses(Path directory, Iterable<Path> classPath, Predicate<String> isOwn, Edition edition)
            throws IOException {
        this.directory = directory;
        this.classes = ClassFiles.loader(classPath);
        this.isOwn = isOwn;
        this.edition = edition;
    }

    Path directory() {
        return directory;
    }

    /// Rewrites a class, and stores it as a [StoredClass].
    ///
    /// @return false if the bytes are no class file
    /// @throws ProgramException if the class cannot run in the simulator
    boolean add(byte[] original) throws IOException {
        String name;
        try {
            name = new ClassReader(original).getClassName();
        } catch (IllegalArgumentException | IndexOutOfBoundsException | NegativeArraySizeException _) {
            ClassFiles.requireRunnable("a class", original);
            return false;
        }
        ClassFiles.requireRunnable(name.replace('/', '.'), original);
        if (rewriter == null) {
            rewriter = new ProgramRewriter(classes, edition);
        }
        byte[] rewritten;
        try {
            rewritten = rewriter.rewrite(original, isOwn.test(name));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ProgramException("the class " + name + " cannot be rewritten for the simulator: " + e, e);
        }
        Path draft = Files.createTempFile(Files.createDirectories(directory), "draft-", "");
        Files.write(draft, Bytes.concat(rewritten, StoredClass.checksum(rewritten, rewritten.length)));
        Files.move(draft, directory.resolve(StoredClass.fileName(original)), StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    @Override
    public void close() {
        try {
            classes.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
