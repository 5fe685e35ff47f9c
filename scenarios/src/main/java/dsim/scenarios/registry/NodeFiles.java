package dsim.scenarios.registry;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.algorithm.AlgorithmDefinition;
import dsim.scenarios.yaml.CodeUse;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.SourceRange;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/// The Java files that one command has met, and what it may do with each. Thread safe.
///
/// A command reads its scenario many times, often from the resolved text alone. That text names each Java file by its
/// hash, which [#find] turns back into the source. Only [#load] loads a file's classes, so it alone decides whether
/// code of the file can run.
public final class NodeFiles {

    /// Compiles a file and loads its classes. It is a service, so that the simulator for browsers contains no compiler.
    public interface Loader {

        /// Returns the loaded file; empty if it has errors, which are reported.
        ///
        /// @param withCode if false, the classes are loaded without their code, and cannot run
        Optional<NodeFile> load(NodeSource source, boolean withCode, Diagnostics diagnostics);
    }

    private record Version(String fileName, String sha256) {
        static Version of(NodeSource source) {
            return new Version(source.fileName(), source.sha256());
        }
    }

    /// A source, and what the command may do with it.
    public record Admitted(NodeSource source, CodeUse use) {}

    private record Loading(Version version, boolean withCode) {}

    private record Loaded(Optional<NodeFile> file, ImmutableList<Diagnostic> problems) {}

    private final Supplier<Optional<Loader>> loader;
    private final Map<Version, Admitted> admitted = new HashMap<>();
    private final Map<Loading, Loaded> loaded = new LinkedHashMap<>();

    private NodeFiles(Supplier<Optional<Loader>> loader) {
        this.loader = loader;
    }

    /// For a place without a compiler, such as a browser.
    public static NodeFiles withoutCompiler() {
        return new NodeFiles(Optional::empty);
    }

    static NodeFiles withCompiler() {
        return new NodeFiles(Suppliers.memoize(() -> ServiceLoader.load(Loader.class, NodeFiles.class.getClassLoader())
                .findFirst()));
    }

    /// Lets [#find] find a source. What the user has allowed for this version of the file stays allowed.
    public synchronized void admit(NodeSource source, CodeUse use) {
        admitted.merge(
                Version.of(source),
                new Admitted(source, use),
                (earlier, now) -> new Admitted(source, Comparators.max(earlier.use(), now.use())));
    }

    /// The version of a file with this hash, if the command has met it.
    public synchronized Optional<Admitted> find(String path, String sha256) {
        return Optional.ofNullable(admitted.get(new Version(NodeSource.fileName(path), sha256)));
    }

    /// Loads a file, once for each version. Returns empty if that is not possible, and reports why.
    ///
    /// @param mention where the scenario names the file
    public synchronized Optional<NodeFile> load(
            NodeSource source, CodeUse use, SourceRange mention, Diagnostics diagnostics) {
        Version version = Version.of(source);
        Admitted earlier = admitted.get(version);
        boolean withCode = use == CodeUse.RUN || (earlier != null && earlier.use() == CodeUse.RUN);
        if (loader.get().isEmpty()) {
            diagnostics.problem(mention, "a Java file cannot be compiled here: run it with the command 'dsim'");
            return Optional.empty();
        } else if (use == CodeUse.REFUSED && !withCode) {
            diagnostics.problem(
                    mention,
                    "this file would run with your rights, and the simulator is no sandbox. Read it; if you trust it,"
                            + " add --run-programs");
            return Optional.empty();
        }
        admit(source, use);
        Loaded result = loaded.computeIfAbsent(new Loading(version, withCode), _ -> {
            Diagnostics found = new Diagnostics();
            return new Loaded(loader.get().orElseThrow().load(source, withCode, found), found.problems());
        });
        result.problems().forEach(problem -> diagnostics.problem(problem.place(), problem.sentence()));
        return result.file();
    }

    /// Whether a line of a stack trace lies in one of the loaded files.
    public synchronized boolean contain(StackTraceElement frame) {
        return frame.getModuleName() == null
                && !frame.getClassName().startsWith("dsim.")
                && admitted.keySet().stream()
                        .anyMatch(version -> version.fileName().equals(frame.getFileName()));
    }

    /// The files from which some of these algorithms were loaded, in the order of the algorithms.
    public synchronized ImmutableList<NodeFile> of(Iterable<AlgorithmDefinition<?, ?, ?>> algorithms) {
        ImmutableList.Builder<NodeFile> files = ImmutableList.builder();
        for (AlgorithmDefinition<?, ?, ?> algorithm : algorithms) {
            for (Loaded each : loaded.values()) {
                each.file().filter(file -> file.algorithm().equals(algorithm)).ifPresent(files::add);
            }
        }
        return files.build();
    }
}
