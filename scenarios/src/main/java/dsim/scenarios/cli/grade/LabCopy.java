package dsim.scenarios.cli.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.nodes.ProgramPaths;
import dsim.scenarios.grade.Submission;
import dsim.scenarios.program.Variation;
import dsim.scenarios.program.process.ProgramVersion;
import dsim.scenarios.yaml.Tree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The lab as a student has it at home: the teacher's files, in a [#FOLDER] of their own within the student's folder.
/// It knows nothing of the teacher's options and class list, so a command for the student has to repeat their public
/// values.
///
/// @param scenario the real path of the scenario file
/// @param usedFiles the other files that the scenario reads, such as those of `use`
/// @param asWritten the scenario for the student's folder, without any option or cell; empty if it is invalid so
/// @param resolved the same scenario with all defaults
/// @param needsReference whether only `--reference` has shown which groups are the student's
/// @param realPath finds the file behind a path of the scenario
record LabCopy(
        Path scenario,
        ImmutableSet<Path> usedFiles,
        Optional<ScenarioDraft> asWritten,
        Optional<Tree.Mapping> resolved,
        boolean needsReference,
        Function<String, Path> realPath) {

    /// Keeps the teacher's files apart from the student's files, which may have the same names.
    static final String FOLDER = "lab";

    /// The arguments of dsim that grade the working directory with one seed.
    ///
    /// @param leftOut the variations that the teacher's solution does not pass with
    ImmutableList<String> arguments(Submission student, StudentView view, Seed seed, List<Variation> leftOut) {
        List<String> settings = new ArrayList<>();
        Path root = root(needed(student));
        ScenarioDraft graded = atHome(student.draft(), view, root);
        asWritten.ifPresent(written -> settings.addAll(graded.settingsFrom(atHome(written, view, root))));
        for (String group : student.groups()) {
            if (needsReference) {
                settings.add("nodes." + group + ".folder=");
            }
            for (Variation variation : Iterables.filter(
                    leftOut, each -> graded.get("nodes", group, each.key()).isEmpty())) {
                resolved.flatMap(tree -> tree.mapping("nodes"))
                        .flatMap(nodes -> nodes.text(group, variation.key()))
                        .ifPresent(value -> settings.add("nodes." + group + "." + variation.key() + "=" + value));
            }
        }
        ImmutableList.Builder<String> words = ImmutableList.builder();
        words.add("grade", inCopy(scenario, root), ".", "--seeds", seed + ".." + seed);
        settings.forEach(setting -> words.add("--set", setting));
        return words.build();
    }

    private static String inCopy(Path file, Path root) {
        return FOLDER + "/" + root.relativize(file);
    }

    /// The public values that decide a run, with the paths that they have at home.
    private ScenarioDraft atHome(ScenarioDraft whole, StudentView view, Path root) {
        ScenarioDraft shown = view.of(whole)
                .edited(tree -> ProgramPaths.withCheckersAt(tree, checker -> inCopy(realPath.apply(checker), root)));
        for (String key : List.of("scenario", "question", "expected", "sweep", "seed")) {
            shown = shown.with(key, "");
        }
        return shown;
    }

    /// The teacher's files that the command needs, by their paths within the [#FOLDER].
    List<String> files(Submission student) {
        List<Path> needed = needed(student);
        return needed.stream().map(root(needed)::relativize).map(Path::toString).toList();
    }

    private List<Path> needed(Submission student) {
        Stream<Path> ofPrograms = student.draft().compile().stream().flatMap(graded -> {
            Set<String> logs = ProgramVersion.logsOf(graded);
            return Maps.filterKeys(ProgramVersion.filesOf(graded, student.groups()), key -> !logs.contains(key))
                    .values()
                    .stream();
        });
        return Streams.concat(Stream.of(scenario), usedFiles.stream(), ofPrograms)
                .distinct()
                .toList();
    }

    /// The innermost folder that contains the scenario and some other files.
    private Path root(List<Path> files) {
        Path root = scenario.resolveSibling("");
        for (Path file : files) {
            while (!file.startsWith(root) && root.getParent() != null) {
                root = root.getParent();
            }
        }
        return root;
    }
}
