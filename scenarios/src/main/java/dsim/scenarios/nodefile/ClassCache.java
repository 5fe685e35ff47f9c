package dsim.scenarios.nodefile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import dsim.scenarios.program.jvm.Cache;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.workspace.CodeFingerprint;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Keeps compiled files in the user's cache, so that only the first command after an edit needs the compiler. The cache
/// only saves time: a file also runs if the cache cannot be written.
final class ClassCache {

    /// One file contains all classes, because some file systems cannot tell `Ack.class` from `ACK.class`.
    private static final String FILE = "classes";

    private ClassCache() {}

    static Optional<CompiledFile> find(NodeSource source) {
        try {
            Optional<Path> entry = Cache.open().find(key(source));
            return entry.isPresent() ? Optional.of(read(entry.get().resolve(FILE))) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static void keep(NodeSource source, CompiledFile compiled) {
        try {
            Cache.open().get(key(source), entry -> write(compiled, entry.resolve(FILE)));
        } catch (IOException _) {
            // The next command compiles the file again.
        }
    }

    /// The classes depend on the file, on the compiler, and on the build of dsim that has examined and guarded them.
    private static String key(NodeSource source) {
        String inputs = String.join(
                "\n",
                CodeFingerprint.of(AlgorithmRegistry.of(ImmutableList.of())).fingerprint(),
                Runtime.version().toString(),
                source.fileName(),
                source.sha256());
        return "node-" + Hashing.sha256().hashString(inputs, StandardCharsets.UTF_8);
    }

    private static void write(CompiledFile compiled, Path file) throws IOException {
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            out.writeInt(compiled.classes().size());
            for (Map.Entry<String, byte[]> each : compiled.classes().entrySet()) {
                out.writeUTF(each.getKey());
                out.writeInt(each.getValue().length);
                out.write(each.getValue());
            }
            out.writeInt(compiled.calls().size());
            for (String call : compiled.calls()) {
                out.writeUTF(call);
            }
        }
    }

    private static CompiledFile read(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            ImmutableMap.Builder<String, byte[]> classes = ImmutableMap.builder();
            for (int left = in.readInt(); left > 0; left--) {
                classes.put(in.readUTF(), in.readNBytes(in.readInt()));
            }
            ImmutableSet.Builder<String> calls = ImmutableSet.builder();
            for (int left = in.readInt(); left > 0; left--) {
                calls.add(in.readUTF());
            }
            return new CompiledFile(classes.buildOrThrow(), calls.build());
        }
    }
}
