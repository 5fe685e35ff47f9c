package dsim.scenarios.replay;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.CodeUse;
import dsim.scenarios.yaml.FileBytes;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The Java files of a record, a page or a recording. A saved run names each file by its path and its hash. Any file
/// with that hash will do: the user's own file if it is unchanged, or a file of the same name beside the saved run.
public final class SavedCode {

    /// The places of one file.
    ///
    /// @param exact a file with the recorded hash
    /// @param edited the file at the recorded path, if it has changed since
    private record Found(NodeSource source, Path exact, Optional<Path> edited) {}

    private final List<NodeGroups.Pin> pins;

    /// The files that were found, by their recorded paths.
    private final ImmutableMap<String, Found> found;

    private SavedCode(List<NodeGroups.Pin> pins, Map<String, Found> found) {
        this.pins = pins;
        this.found = ImmutableMap.copyOf(found);
    }

    private static List<NodeGroups.Pin> pinsIn(String definition) {
        return YamlText.mapping(definition).map(NodeGroups::pins).orElse(List.of());
    }

    /// Whether the definition of a saved run names a Java file.
    public static boolean isNamedIn(String definition) {
        return !pinsIn(definition).isEmpty();
    }

    /// Looks for the files that the definition of a saved run names. This compiles nothing.
    static SavedCode find(Workspace workspace, Path given, String definition) {
        Path saved = SavedFile.locate(workspace, given).toAbsolutePath().normalize();
        List<NodeGroups.Pin> pins = pinsIn(definition);
        Map<String, Found> found = new LinkedHashMap<>();
        for (NodeGroups.Pin pin : pins) {
            find(pin, saved, workspace.directory().toAbsolutePath()).ifPresent(file -> found.put(pin.path(), file));
        }
        return new SavedCode(pins, found);
    }

    private static Optional<Found> find(NodeGroups.Pin pin, Path saved, Path workingDirectory) {
        List<Path> originals = new ArrayList<>();
        Path copy;
        try {
            copy = saved.resolveSibling(NodeSource.fileName(pin.path()));
            for (Path above = saved.getParent(); above != null; above = above.getParent()) {
                originals.add(above.resolve(pin.path()).normalize());
            }
            originals.add(workingDirectory.resolve(pin.path()).normalize());
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
        originals.removeIf(file -> file.equals(copy) || !Files.isRegularFile(file));
        for (Path original : originals) {
            Optional<NodeSource> unchanged = read(pin, original);
            if (unchanged.isPresent()) {
                return Optional.of(new Found(unchanged.get(), original, Optional.empty()));
            }
        }
        return read(pin, copy)
                .map(source -> new Found(source, copy, originals.stream().findFirst()));
    }

    /// The content of a file, if it has the recorded hash.
    private static Optional<NodeSource> read(NodeGroups.Pin pin, Path file) {
        try {
            return Files.isRegularFile(file)
                    ? Optional.of(NodeSource.of(pin.path(), FileBytes.upTo(ResourceLoader.MOST_BYTES, file)))
                            .filter(source -> source.sha256().equals(pin.sha256()))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Finds the files of a saved run, and lets the command use them as far as the user's consent goes.
    ///
    /// @throws dsim.scenarios.workspace.UsageException if there are files, and the user has not agreed to run them
    /// @throws BrokenRecordException if a file is missing or has changed
    static SavedCode admit(Workspace workspace, Path given, String definition, Consent consent)
            throws BrokenRecordException {
        SavedCode code = find(workspace, given, definition);
        if (code.pins.isEmpty()) {
            return code;
        }
        consent.require(given);
        for (NodeGroups.Pin pin : code.pins) {
            Found file = code.found.get(pin.path());
            if (file == null) {
                String name = NodeSource.fileName(pin.path());
                throw new BrokenRecordException("it does not contain " + name
                        + ", and that file is missing or has changed. Put the version that has run beside it");
            }
            file.edited()
                    .ifPresent(edited -> workspace.report("'" + RecordExport.seenFrom(workspace.directory(), edited)
                            + "' has changed since this run, so dsim uses the copy '"
                            + RecordExport.seenFrom(workspace.directory(), file.exact()) + "'"));
        }
        code.admitTo(workspace, consent.codeUse());
        return code;
    }

    /// Lets the command find the files by their hashes.
    void admitTo(Workspace workspace, CodeUse use) {
        for (Found file : found.values()) {
            workspace.inputs().read(file.exact());
            workspace.algorithms().nodeFiles().admit(file.source(), use);
        }
    }

    public boolean isEmpty() {
        return pins.isEmpty();
    }

    boolean isComplete() {
        return pins.stream().allMatch(pin -> found.containsKey(pin.path()));
    }

    /// Lets the paths of a scenario lead from a directory to the user's own files, even if they have changed. The
    /// hashes still select the recorded versions. A failure is saved without hashes, so it tests the
    /// user's correction.
    public Tree.Mapping withPathsToOriginals(Tree.Mapping scenario, Path directory) {
        return NodeGroups.withPaths(
                scenario,
                path -> Optional.ofNullable(found.get(path))
                        .map(file ->
                                RecordExport.seenFrom(directory, file.edited().orElse(file.exact())))
                        .orElse(path));
    }

    /// Turns a scenario into a file for a directory: it has no hashes, and its paths lead to the recorded versions.
    public Tree.Mapping forExport(Tree.Mapping scenario, Path directory) {
        return NodeGroups.withPaths(
                NodeGroups.unpinned(scenario),
                path -> Optional.ofNullable(found.get(path))
                        .map(file -> RecordExport.seenFrom(directory, file.exact()))
                        .orElse(path));
    }
}
