package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.Language;
import dsim.scenarios.program.TypedLine;
import dsim.sim.socket.ProgramException;
import dsim.trace.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The versions of the languages and files on which the runs of a scenario depend, besides its text and seed.
///
/// The record of a run stores a hash of each source file, and of each data file whose name appears in the program. With
/// these hashes, `replay` can tell you which file was edited, and an interrupted command knows which results it can
/// reuse. If a program reads a file that dsim does not track, the user gets a warning.
///
/// @param languages the version of each language that the programs and checkers use
/// @param files the SHA-256 of each file, by group and path, such as `p: bully.py`
public record ProgramVersion(ImmutableMap<Language, String> languages, ImmutableSortedMap<String, String> files) {

    /// The present version; empty for a scenario without programs.
    ///
    /// @throws ProgramException if a language is missing, or a file cannot be read
    public static Optional<ProgramVersion> of(Scenario scenario) {
        if (!scenario.hasPrograms()) {
            return Optional.empty();
        }
        SortedMap<String, String> hashes = new TreeMap<>();
        filesOf(scenario).forEach((name, file) -> hash(file).ifPresent(hash -> hashes.put(name, hash)));
        Map<Language, String> languages = new TreeMap<>();
        for (List<ProgramNode> group : groupsAndCheckers(scenario)) {
            languages.put(
                    group.getFirst().config().language(),
                    group.getFirst().launcher().version());
        }
        return Optional.of(new ProgramVersion(ImmutableMap.copyOf(languages), ImmutableSortedMap.copyOf(hashes)));
    }

    /// The files that have a hash, by their keys in [#files].
    static SortedMap<String, Path> filesOf(Scenario scenario) {
        return filesOf(scenario, ImmutableSet.of());
    }

    /// The files that have a hash, without those of some groups.
    public static SortedMap<String, Path> filesOf(Scenario scenario, Set<String> leftOut) {
        List<String> typed = scenario.workload().stream()
                .map(action -> action.message() instanceof Payload line ? TypedLine.of(line) : "")
                .toList();
        SortedMap<String, Path> files = new TreeMap<>();
        try {
            for (List<ProgramNode> group : groupsAndCheckers(scenario)) {
                if (leftOut.contains(group.getFirst().group())) {
                    continue;
                }
                Path folder = Path.of(group.getFirst().config().folder()).toRealPath();
                for (Path file : group.getFirst().launcher().files(group, typed)) {
                    files.put(group.getFirst().group() + ": " + folder.relativize(file), file);
                }
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        return files;
    }

    /// The keys in [#files] of the logs, which grow during a command: the `*.log` files of checkers, and the files to
    /// which dsim's own output is redirected. A file has a hash as soon as a program mentions its name, even if the
    /// program only writes it.
    public static Set<String> logsOf(Scenario scenario) {
        ImmutableSet<String> groups =
                scenario.groups().stream().map(Group::name).collect(ImmutableSet.toImmutableSet());
        return Sets.union(
                        Maps.filterValues(
                                        filesOf(scenario, groups),
                                        file -> file.toString().endsWith(".log"))
                                .keySet(),
                        Maps.filterValues(
                                        filesOf(scenario),
                                        file -> isBehind("/dev/stdout", file) || isBehind("/dev/stderr", file))
                                .keySet())
                .immutableCopy();
    }

    private static boolean isBehind(String stream, Path file) {
        try {
            return Files.isSameFile(Path.of(stream), file);
        } catch (IOException _) {
            return false; // the stream is closed, or this system has no such name for it
        }
    }

    /// The files that have a hash, and the directories in which programs and checkers run.
    public static SortedSet<Path> pathsOf(Scenario scenario) throws IOException {
        SortedSet<Path> paths = new TreeSet<>(filesOf(scenario).values());
        for (ProgramNode node : Iterables.concat(groupsAndCheckers(scenario))) {
            paths.add(Path.of(node.config().folder()).toRealPath());
            paths.add(node.launcher().cwd(node));
        }
        return paths;
    }

    private static List<List<ProgramNode>> groupsAndCheckers(Scenario scenario) {
        ImmutableList<ProgramNode> nodes = ProgramNode.all(scenario);
        List<List<ProgramNode>> all = new ArrayList<>(
                Multimaps.asMap(Multimaps.index(nodes, ProgramNode::group)).values());
        scenario.claims().stream()
                .flatMap(claim -> Checker.of(claim).stream())
                .forEach(checker ->
                        all.add(List.of(ProgramNode.of(checker, nodes.getFirst().config()))));
        return all;
    }

    /// The hash of a file; empty if the file has vanished since it was found.
    private static Optional<String> hash(Path file) {
        try {
            return Optional.of(
                    MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString());
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static ProgramException unreadable(IOException cause) {
        return new ProgramException("a file of the programs cannot be read: " + cause.getMessage(), cause);
    }

    public ImmutableMap<String, Object> json() {
        ImmutableMap.Builder<String, Object> fields = ImmutableMap.builder();
        languages.forEach((language, version) -> fields.put(language.key(), version));
        return fields.put("files", files).buildOrThrow();
    }

    /// The languages with their versions, such as `Python 3.11.7 and Java 17.0.15`.
    public String languagesInWords() {
        return languages.entrySet().stream()
                .map(each -> each.getKey().title() + " " + each.getValue())
                .collect(Collectors.joining(" and "));
    }

    /// Parses the output of [#json]; empty for anything else.
    public static Optional<ProgramVersion> parse(@Nullable Object json) {
        if (json instanceof Map<?, ?> fields && fields.get("files") instanceof Map<?, ?> files) {

            SortedMap<String, String> hashes = new TreeMap<>();
            files.forEach((file, hash) -> hashes.put(file.toString(), hash.toString()));
            ImmutableMap.Builder<Language, String> languages = ImmutableMap.builder();
            for (Language language : Language.values()) {
                if (fields.get(language.key()) instanceof String version) {
                    languages.put(language, version);
                }
            }
            return Optional.of(new ProgramVersion(languages.buildOrThrow(), ImmutableSortedMap.copyOf(hashes)));
        }
        return Optional.empty();
    }

    public boolean sharesFileWith(ProgramVersion now) {
        return files.keySet().stream().anyMatch(now.files::containsKey);
    }

    /// The differences between this version and the present one, one clause each.
    public ImmutableList<String> changesIn(ProgramVersion now) {
        ImmutableSet.Builder<String> changes = ImmutableSet.<String>builder().addAll(changes(files, now.files));
        if (!languages.equals(now.languages)) {
            changes.add("it was recorded with " + languagesInWords() + ", and this is " + now.languagesInWords());
        }
        return changes.build().asList();
    }

    /// The differences between two values of [#files], one clause each.
    public static ImmutableList<String> changes(Map<String, String> then, Map<String, String> now) {
        ImmutableList.Builder<String> changes = ImmutableList.builder();
        MapDifference<String, String> difference = Maps.difference(then, now);
        difference.entriesDiffering().keySet().forEach(file -> changes.add(path(file) + " was edited"));
        difference.entriesOnlyOnLeft().keySet().forEach(file -> changes.add(path(file) + " is missing or unused"));
        difference.entriesOnlyOnRight().keySet().forEach(file -> changes.add(path(file) + " is new"));
        return changes.build();
    }

    private static String path(String file) {
        return file.substring(file.indexOf(' ') + 1);
    }
}
