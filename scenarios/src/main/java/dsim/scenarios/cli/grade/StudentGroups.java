package dsim.scenarios.cli.grade;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.scenarios.workspace.UsageException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Decides which groups of a scenario take their programs from the student. A wrong guess would run a student's file in
/// place of the teacher's, so an ambiguous scenario is refused.
///
/// @param directory the one from which paths are given
/// @param reference the folder of the teacher's solution, if it was named
record StudentGroups(Path directory, String scenario, Optional<Path> reference) {

    /// The folder in which the shipped assignments have their solution.
    private static final String USUAL_REFERENCE = "reference";

    /// The groups without a folder. If all have one, those in the folder of the solution.
    ///
    /// @param folders of each group that runs programs
    /// @param runsAlone whether the scenario finds all its programs without a student
    ImmutableSet<String> among(Map<String, Optional<String>> folders, BooleanSupplier runsAlone) {
        Map<String, Path> named =
                Maps.transformValues(Maps.filterValues(folders, Optional::isPresent), each -> real(each.orElseThrow()));
        Set<String> unnamed = Maps.filterValues(folders, Optional::isEmpty).keySet();
        if (!unnamed.isEmpty()) {
            boolean namesSolution = named.values().stream().anyMatch(folder -> folder.endsWith(USUAL_REFERENCE));
            if (namesSolution && reference.isEmpty() && runsAlone.getAsBoolean()) {
                throw ambiguous(folders);
            }
            return ImmutableSet.copyOf(unnamed);
        }
        Path own = real(scenario).resolveSibling("");
        Set<Path> distinct = ImmutableSet.copyOf(named.values());
        if (named.size() <= 1 || (distinct.size() == 1 && !distinct.contains(own))) {
            return ImmutableSet.copyOf(named.keySet());
        }
        Path solution = reference
                .map(folder -> real(folder.toString()))
                .filter(folder -> distinct.contains(folder) && distinct.size() > 1)
                .or(() -> Optional.of(own.resolve(USUAL_REFERENCE))
                        .filter(usual -> distinct.equals(ImmutableSet.of(own, usual))))
                .orElseThrow(() -> ambiguous(folders));
        return ImmutableSet.copyOf(Maps.filterValues(named, solution::equals).keySet());
    }

    /// Whether [#among] finds these groups only with the help of the reference.
    boolean needsReference(Map<String, Optional<String>> folders, Set<String> found) {
        try {
            return !new StudentGroups(directory, scenario, Optional.empty())
                    .among(folders, () -> false)
                    .equals(found);
        } catch (UsageException _) {
            return true;
        }
    }

    private Path real(String path) {
        return directory.resolve(path).toAbsolutePath().normalize();
    }

    private UsageException ambiguous(Map<String, Optional<String>> folders) {
        return new UsageException("'" + scenario + "' does not show which programs are the student's: "
                + folders.entrySet().stream()
                        .map(group -> group.getKey() + " has "
                                + group.getValue()
                                        .map(folder -> "the folder '" + folder + "'")
                                        .orElse("no folder"))
                        .collect(Collectors.joining(", "))
                + ". Give your own groups 'folder: .', and the student's no 'folder', or that of --reference");
    }
}
