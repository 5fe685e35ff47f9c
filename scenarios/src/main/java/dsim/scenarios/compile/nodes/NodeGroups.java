package dsim.scenarios.compile.nodes;

import com.google.common.collect.Maps;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.NodeFile;
import dsim.scenarios.registry.NodeFiles;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.CodeUse;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The groups with `run: FILE.java`. A resolved scenario names each file by its path and its hash, and never contains
/// its text.
public final class NodeGroups {

    static final Parameter<Optional<String>> SHA256 = Parameter.of(
            "sha256",
            ValueTypes.maybe(ValueTypes.TEXT),
            "the hash of the Java file in 'run'. dsim writes it into records, so that they replay with the same code");

    /// The highest random id in a small group. Short ids are easier to follow.
    private static final long SHORT_IDS = 999;

    /// A version of a Java file.
    public record Pin(String path, String sha256) {}

    private NodeGroups() {}

    /// Whether some nodes of a scenario run a Java file.
    public static boolean areIn(Scenario scenario) {
        return scenario.groups().stream()
                .anyMatch(group -> NodeSource.isPath(group.algorithm().name()));
    }

    /// Whether a group, as it is written, runs a Java file.
    public static boolean runsFile(Tree.Mapping group) {
        return group.text(GroupFormat.RUN).filter(NodeSource::isPath).isPresent();
    }

    /// The groups of a scenario that run a Java file, by their names.
    public static Map<String, Tree.Mapping> in(Tree.Mapping scenario) {
        return Maps.filterValues(scenario.mappingsIn("nodes"), NodeGroups::runsFile);
    }

    private static String path(Tree.Mapping group) {
        return group.text(GroupFormat.RUN).orElseThrow();
    }

    /// Loads the file of a group, and writes its path from the working directory and its hash into the group. Returns
    /// empty after it has reported a problem.
    public static Optional<NodeFile> load(
            Tree.Mapping group, NodeFiles known, ResourceLoader files, Diagnostics diagnostics) {
        String path = ProgramPaths.rebase(group, GroupFormat.RUN);
        SourceRange place = group.valuePlace(GroupFormat.RUN);
        Optional<String> hash = group.text(SHA256.name());
        Optional<NodeFiles.Admitted> pinned = hash.flatMap(sha256 -> known.find(path, sha256));
        if (pinned.isPresent()) {
            CodeUse use =
                    files.codeUse() == CodeUse.RUN ? CodeUse.RUN : pinned.get().use();
            return known.load(pinned.get().source(), use, place, diagnostics);
        }
        Optional<NodeSource> source = read(path, place, files, diagnostics);
        if (source.isEmpty()) {
            return Optional.empty();
        } else if (hash.isPresent() && !hash.get().equals(source.get().sha256())) {
            diagnostics.problem(
                    group.valuePlace(SHA256.name()),
                    "'" + path + "' has another hash. To run the file as it is now, remove this key");
            return Optional.empty();
        }
        put(group, SHA256.name(), place, source.get().sha256());
        return known.load(source.get(), files.codeUse(), place, diagnostics);
    }

    /// Reads a Java file. Returns empty after it has reported a problem.
    public static Optional<NodeSource> read(
            String path, SourceRange mention, ResourceLoader files, Diagnostics diagnostics) {
        try {
            byte[] content = files.read(path);
            if (content.length <= ResourceLoader.MOST_BYTES) {
                return Optional.of(NodeSource.of(path, content));
            }
            diagnostics.problem(mention, "the file exceeds the limit of 16 MiB");
        } catch (IOException | IllegalArgumentException _) {
            diagnostics.problem(mention, "cannot read file '" + path + "'");
        }
        return Optional.empty();
    }

    /// Refuses the hash in a group that runs no file.
    static void refuseHash(Tree.Mapping group, Scope scope) {
        if (group.value(SHA256.name()).isPresent()) {
            scope.refuse(group.keyPlace(SHA256.name()), "this key belongs to a group with 'run: FILE.java'");
        }
    }

    /// Refuses two files with the same name, because reports and the folder of a record could not tell them apart.
    static void refuseEqualNames(Collection<Tree.Mapping> groups, Scope scope) {
        List<Tree.Mapping> loaded = groups.stream()
                .filter(group -> runsFile(group) && group.text(SHA256.name()).isPresent())
                .toList();
        for (Tree.Mapping group : loaded) {
            String name = NodeSource.fileName(path(group));
            Tree.Mapping first = loaded.stream()
                    .filter(each -> NodeSource.fileName(path(each)).equals(name))
                    .findFirst()
                    .orElseThrow();
            if (!first.text(SHA256.name()).equals(group.text(SHA256.name()))) {
                scope.refuse(group.valuePlace(GroupFormat.RUN), "another group runs a different file named " + name);
            }
        }
    }

    /// The default of `identity`: random ids, from a range that is at least ten times as large as the group.
    static String randomIds(int nodes) {
        long highest = SHORT_IDS;
        while (highest < 10L * nodes) {
            highest = 10 * highest + 9;
        }
        return "1.." + highest;
    }

    /// The versions of the files that a resolved scenario names. A group without a hash matches no version.
    public static List<Pin> pins(Tree.Mapping resolved) {
        return in(resolved).values().stream()
                .map(group -> new Pin(path(group), group.text(SHA256.name()).orElse("")))
                .distinct()
                .toList();
    }

    /// Gives a scenario as written the paths and the hashes of the resolved scenario.
    public static void copyPins(Tree.Mapping resolved, Tree.Mapping written) {
        Map<String, Tree.Mapping> groups = in(written);
        in(resolved).forEach((name, from) -> {
            Tree.Mapping to = groups.get(name);
            if (to != null && NodeSource.fileName(path(to)).equals(NodeSource.fileName(path(from)))) {
                setPath(to, path(from));
                from.text(SHA256.name()).ifPresent(hash -> put(to, SHA256.name(), to.place(), hash));
            }
        });
    }

    /// Removes the hashes, so that the scenario runs its files as they are then.
    public static Tree.Mapping unpinned(Tree.Mapping scenario) {
        in(scenario).values().forEach(group -> group.remove(SHA256.name()));
        return scenario;
    }

    /// Removes the hash from each group whose `run` an option has set.
    public static void unpinEdited(Tree.Mapping scenario, Predicate<SourceRange> isOfOption) {
        scenario.mappingsIn("nodes").values().stream()
                .filter(group -> isOfOption.test(group.valuePlace(GroupFormat.RUN)))
                .filter(group -> !isOfOption.test(group.valuePlace(SHA256.name())))
                .forEach(group -> group.remove(SHA256.name()));
    }

    /// Replaces the paths of all files.
    public static Tree.Mapping withPaths(Tree.Mapping scenario, UnaryOperator<String> replacement) {
        in(scenario).values().forEach(group -> setPath(group, replacement.apply(path(group))));
        return scenario;
    }

    /// A path from the command line starts in the working directory, and not beside the scenario's file.
    private static void setPath(Tree.Mapping group, String path) {
        put(group, GroupFormat.RUN, SourceRange.beginningOf(Source.commandLine(path)), path);
    }

    private static void put(Tree.Mapping group, String key, SourceRange place, String text) {
        group.put(key, place, new Tree.Leaf(place, text, true));
    }
}
