package dsim.scenarios.compile.nodes;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.scenarios.compile.value.NamedFiles;
import dsim.scenarios.program.DrawnNumbers;
import dsim.scenarios.program.JavaCommand;
import dsim.scenarios.program.PythonCommand;
import dsim.scenarios.program.Template;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The values of a scenario that say where code is: the folders of groups, and the files of checkers.
public final class ProgramPaths {

    static final String FOLDER = "folder";
    static final String INPUT = "input";
    public static final String CHECKER = "checker";
    public static final String CELLS = "cells";

    /// A key of a mapping that has a path, or would have one by default.
    private record Place(Tree.Mapping mapping, String key) {

        String get() {
            return mapping.text(key).orElse(".");
        }

        void set(String path) {
            SourceRange place = SourceRange.beginningOf(Source.commandLine(path));
            mapping.put(key, place, new Tree.Leaf(place, path, true));
        }
    }

    private ProgramPaths() {}

    private static Map<String, Tree.Mapping> groups(Tree.Mapping scenario) {
        return Maps.filterValues(
                scenario.mappingsIn("nodes"),
                group -> ProgramFormat.languageOf(group).isPresent());
    }

    /// Whether a scenario has a group of programs. The programs need not exist.
    public static boolean namesPrograms(Tree.Mapping scenario) {
        return !groups(scenario).isEmpty();
    }

    private static List<Place> all(Tree.Mapping scenario) {
        return Stream.concat(
                        groups(scenario).values().stream().map(group -> new Place(group, FOLDER)),
                        checkers(scenario).stream())
                .toList();
    }

    private static List<Place> checkers(Tree.Mapping scenario) {
        return scenario.mappingsIn("expect").values().stream()
                .flatMap(expectation -> expectation.mapping("finally").stream())
                .filter(check -> check.value(CHECKER).isPresent())
                .map(check -> new Place(check, CHECKER))
                .toList();
    }

    /// Makes a path relative to the loader instead of the scenario file, so that the resolved scenario needs no file.
    public static String rebase(Tree.Mapping mapping, String key) {
        String given = mapping.text(key).orElseThrow();
        SourceRange place = mapping.valuePlace(key);
        Source source =
                place.origin().kind() == Source.Kind.DEFAULT ? mapping.place().origin() : place.origin();
        String path = source.kind() == Source.Kind.FILE
                ? NamedFiles.beside(source.name(), given).replaceFirst("(.)/\\.$", "$1")
                : given;
        mapping.put(key, mapping.keyPlace(key), new Tree.Leaf(place, path, true));
        return path;
    }

    /// Gives a scenario as written the paths of the resolved one, so that it can be saved in the directory of the
    /// loader.
    public static Tree.Mapping withPathsOf(Tree.Mapping resolved, Tree.Mapping written) {
        Iterator<Place> rebased = all(resolved).iterator();
        all(written).forEach(place -> place.set(rebased.next().get()));
        return written;
    }

    /// Replaces all paths of a scenario.
    public static Tree.Mapping map(Tree.Mapping scenario, UnaryOperator<String> replacement) {
        all(scenario).forEach(place -> place.set(replacement.apply(place.get())));
        return scenario;
    }

    /// Leaves out the folders of the programs, and replaces the paths of the checkers.
    public static Tree.Mapping withCheckersAt(Tree.Mapping scenario, UnaryOperator<String> replacement) {
        all(scenario).forEach(place -> place.set(place.key.equals(FOLDER) ? "." : replacement.apply(place.get())));
        return scenario;
    }

    /// Removes what differs between users: where the programs and checkers are.
    public static Tree.Mapping withoutDirectories(Tree.Mapping scenario) {
        return withCheckersAt(scenario, path -> path.substring(path.lastIndexOf('/') + 1));
    }

    /// The folder that each group of programs names, relative to the loader.
    public static ImmutableMap<String, Optional<String>> foldersOfGroups(Tree.Mapping scenario) {
        return ImmutableMap.copyOf(Maps.transformValues(
                groups(scenario.copy()), group -> group.text(FOLDER).map(_ -> rebase(group, FOLDER))));
    }

    /// Gives a folder to some groups.
    public static Tree.Mapping withFolder(Tree.Mapping scenario, Set<String> groups, String folder) {
        Maps.filterKeys(groups(scenario), groups::contains)
                .values()
                .forEach(group -> new Place(group, FOLDER).set(folder));
        return scenario;
    }

    /// Adds to the cells that each checker gets. A cell also fixes the [drawn number][DrawnNumbers] of its name.
    public static Tree.Mapping withCells(Tree.Mapping scenario, Map<String, String> cells) {
        for (Tree.Mapping group : groups(scenario).values()) {
            Place command = command(group);
            String fixed = DrawnNumbers.given(command.get(), cells);
            if (!fixed.equals(command.get())) {
                command.set(fixed);
            }
        }
        for (Place checker : checkers(scenario)) {
            Tree.Mapping check = checker.mapping;
            if (!cells.isEmpty() && check.value(CELLS).isEmpty()) {
                check.put(CELLS, check.place(), new Tree.Mapping(check.place()));
            }
            if (check.value(CELLS).orElse(null) instanceof Tree.Mapping given) {
                cells.forEach((name, text) -> new Place(given, name).set(text));
                replaceDefaults(given);
            }
        }
        return scenario;
    }

    /// A cell that is set for one student replaces the file's cell of the same name, in any letter case.
    private static void replaceDefaults(Tree.Mapping cells) {
        Map<Boolean, List<String>> byOrigin = cells.entries().keySet().stream()
                .collect(Collectors.partitioningBy(
                        name -> cells.valuePlace(name).origin().kind() == Source.Kind.FILE));
        for (String own : byOrigin.getOrDefault(false, List.of())) {
            byOrigin.getOrDefault(true, List.of()).stream()
                    .filter(own::equalsIgnoreCase)
                    .forEach(cells::remove);
        }
    }

    /// The command line of each group of programs.
    public static ImmutableMap<String, String> commands(Tree.Mapping scenario) {
        return ImmutableMap.copyOf(
                Maps.transformValues(groups(scenario), group -> command(group).get()));
    }

    private static Place command(Tree.Mapping group) {
        return new Place(group, ProgramFormat.languageOf(group).orElseThrow().key());
    }

    /// Removes all that some groups give to their programs: the variables, options and arguments, and the key `input`.
    public static Tree.Mapping withOnlyFileNames(Tree.Mapping scenario, Set<String> names) {
        for (Tree.Mapping group :
                Maps.filterKeys(groups(scenario), names::contains).values()) {
            Place command = command(group);
            String line = new Template(command.get()).withoutBlanksInPlaceholders();
            String bare = switch (ProgramFormat.languageOf(group).orElseThrow()) {
                case PYTHON -> PythonCommand.parse(line).fileNames();
                case JAVA -> JavaCommand.parse(line).fileNames();
            };
            if (!bare.equals(command.get())) {
                command.set(bare);
            }
            group.remove(INPUT);
        }
        return scenario;
    }

    /// Removes the cells of checkers whose names are not wanted.
    public static Tree.Mapping withOnlyCells(Tree.Mapping scenario, Predicate<String> isWanted) {
        for (Place checker : checkers(scenario)) {
            checker.mapping.mapping(CELLS).ifPresent(cells -> {
                cells.entries().keySet().removeIf(isWanted.negate());
                if (cells.entries().isEmpty()) {
                    checker.mapping.remove(CELLS);
                }
            });
        }
        return scenario;
    }
}
