package dsim.scenarios.workspace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dsim.random.Seed;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.storage.Build;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/// Identifies a build of the program by a hash of the checksums of its files. Distinguishes builds of the same version.
public final class CodeFingerprint {

    private static final int DIGITS = 16;

    /// The hash of the jar or folder that a class was loaded from, computed once.
    private static final ClassValue<HashCode> HOME_HASHES = new ClassValue<>() {
        @Override
        protected HashCode computeValue(Class<?> type) {
            return hash(home(type));
        }
    };

    private CodeFingerprint() {}

    /// The version, and a hash over the jars and folders that this program and its algorithms run from.
    public static Build of(AlgorithmRegistry algorithms) {
        Hasher hasher = Hashing.sha256().newHasher();
        classByHome(algorithms)
                .values()
                .forEach(type -> hasher.putBytes(HOME_HASHES.get(type).asBytes()));
        return new Build(BuildVersion.number(), hasher.hash().toString().substring(0, DIGITS));
    }

    private static HashCode hash(Path home) {
        Hasher hasher = Hashing.sha256().newHasher();
        ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 18);
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                hasher.putString(home.relativize(file).toString(), StandardCharsets.UTF_8);
                hasher.putLong(checksum(file, buffer));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return hasher.hash();
    }

    private static long checksum(Path file, ByteBuffer buffer) throws IOException {
        CRC32 checksum = new CRC32();
        try (FileChannel content = FileChannel.open(file)) {
            content.position(file.toString().endsWith(".jar") ? directoryOffset(content) : 0);
            while (content.read(buffer.clear()) >= 0) {
                checksum.update(buffer.flip());
            }
        }
        return checksum.getValue();
    }

    /// Where the directory of a jar begins, which has the checksums of all entries; 0 if the jar has an unusual end.
    private static long directoryOffset(FileChannel jar) throws IOException {
        ByteBuffer end = ByteBuffer.allocate(ZipFile.ENDHDR).order(ByteOrder.LITTLE_ENDIAN);
        jar.read(end, Math.max(0, jar.size() - ZipFile.ENDHDR));
        return end.getInt(0) == ZipFile.ENDSIG ? Math.max(0, end.getInt(ZipFile.ENDOFF)) : 0;
    }

    /// The jars and folders that this program and its algorithms run from, the program first.
    public static ImmutableList<Path> homes(AlgorithmRegistry algorithms) {
        return classByHome(algorithms).keySet().asList();
    }

    private static ImmutableMap<Path, Class<?>> classByHome(AlgorithmRegistry algorithms) {
        return Stream.concat(Stream.of(CodeFingerprint.class, Seed.class), algorithms.providers().stream())
                .collect(ImmutableMap.toImmutableMap(CodeFingerprint::home, type -> type, (first, _) -> first));
    }

    /// The jar or directory that contains a class.
    public static Path home(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new AssertionError("unknown location of class " + type, e);
        }
    }
}
