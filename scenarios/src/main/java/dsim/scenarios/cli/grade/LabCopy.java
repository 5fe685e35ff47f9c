package dsim.scenarios.cli.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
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
record LabCopy(
        Path scenario,
        ImmutableSet<Path> usedFiles,
        Optional<ScenarioDraft> asWritten,
        Optional<Tree.Mapping> resolved,
        boolean needsReference) {

    /// Keeps the teacher's files apart from the student's files, which may have the same names.
    static final String FOLDER = "lab";

    /// The arguments of dsim that grade the working directory with one seed.
    ///
    /// @param leftOut the variations that the teacher's solution does not pass with
    ImmutableList<String> arguments(Submission student, StudentView view, Seed seed, List<Variation> leftOut) {
        List<String> settings = new ArrayList<>();
        ScenarioDraft graded = atHome(student.draft(), view);
        asWritten.ifPresent(written -> settings.addAll(graded.settingsFrom(atHome(written, view))));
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
        words.add("grade", FOLDER + "/" + scenario.getFileName(), ".", "--seeds", seed + ".." + seed);
        settings.forEach(setting -> words.add("--set", setting));
        return words.build();
    }

    /// The public values that decide a run. Paths are left out, because they differ at home.
    private static ScenarioDraft atHome(ScenarioDraft whole, StudentView view) {
        ScenarioDraft shown = view.of(whole).edited(ProgramPaths::withoutDirectories);
        for (String key : List.of("scenario", "question", "expected", "sweep", "seed")) {
            shown = shown.with(key, "");
        }
        return shown;
    }

    /// The teacher's files that the command needs, by their paths from the folder of the scenario.
    List<String> files(Submission student) {
        Path folder = scenario.resolveSibling("");
        Stream<Path> ofPrograms = student.draft().compile().stream()
                .flatMap(graded -> ProgramVersion.filesOf(graded, student.groups()).values().stream());
        return Streams.concat(Stream.of(scenario), usedFiles.stream(), ofPrograms)
                .map(file -> folder.relativize(file).toString())
                .distinct()
                .toList();
    }
}
