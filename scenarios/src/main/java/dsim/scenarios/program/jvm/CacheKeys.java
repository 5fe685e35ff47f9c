package dsim.scenarios.program.jvm;

import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// The names of entries of the [Cache], which follow from the contents of files. Thread safe.
final class CacheKeys {

    private static final long SETTLED_MILLIS = 2000;

    /// Each run of a hunt needs the hashes of the same jars.
    private static final Map<List<Object>, HashCode> OF_JARS = CacheBuilder.newBuilder()
            .maximumSize(10_000)
            .<List<Object>, HashCode>build()
            .asMap();

    private CacheKeys() {}

    static String of(String context, Iterable<Path> files) throws IOException {
        Hasher hash = Hashing.sha256().newHasher().putUnencodedChars(context);
        for (Path file : files) {
            hash.putUnencodedChars(file.toFile().getName())
                    .putBytes(hashOf(file).asBytes());
        }
        return hash.hash().toString().substring(0, 32);
    }

    /// A jar that has just been written is read each time: a further change might leave its time as it is.
    private static HashCode hashOf(Path file) throws IOException {
        BasicFileAttributes state = Files.readAttributes(file, BasicFileAttributes.class);
        List<Object> key = Arrays.asList(file, state.fileKey(), state.size(), state.lastModifiedTime());
        HashCode hash = OF_JARS.get(key);
        if (hash == null) {
            long age = System.currentTimeMillis() - state.lastModifiedTime().toMillis();
            hash = MoreFiles.asByteSource(file).hash(Hashing.sha256());
            if (age > SETTLED_MILLIS && file.toString().endsWith(".jar")) {
                OF_JARS.put(key, hash);
            }
        }
        return hash;
    }
}
