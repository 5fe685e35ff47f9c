package dsim.scenarios.cli.grade;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.compile.nodes.ProgramPaths;
import dsim.scenarios.grade.StudentFiles;
import dsim.scenarios.grade.Submission;
import dsim.scenarios.grade.roster.ClassList;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.request.RequestReader;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.YamlText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the scenario of `grade` for the folder of each student.
final class StudentFolders {

    private final Console console;
    private final String file;
    private final Overrides overrides;
    private final ClassList list;
    private final RequestReader errors;
    private final StudentGroups groups;
    private final Map<String, StudentView> views = new HashMap<>();

    StudentFolders(Console console, String file, Overrides overrides, ClassList list, Optional<Path> reference) {
        if (Resolver.kindOf(console, file).isSavedRun()) {
            throw console.refusal(
                    "'" + file + "' is a saved run, which does not show which programs are the student's."
                            + " Write its scenario to a file, remove 'folder' from the student's groups, and grade with that file:",
                    List.of("export", file, "--format", "scenario", "--out", "assignment.yaml"));
        } else if (!Files.isRegularFile(console.directory().resolve(file))) {
            throw new UsageException(
                    "'" + file + "' is no scenario file: expected SCENARIO, and then the folders of the students");
        }
        refuseJavaFiles(console, file, overrides);
        this.console = console;
        this.file = file;
        this.overrides = overrides;
        this.list = list.values().isEmpty() ? list : list.withGroups(groupsIn(console, file, overrides));
        this.errors = new RequestReader(console, new ScenarioReader(console.algorithms()));
        this.groups = new StudentGroups(console.directory(), file, reference);
    }

    /// The nodes of a Java file run in dsim's own process, where one student's code could harm the marks of the others.
    private static void refuseJavaFiles(Console console, String file, Overrides overrides) {
        boolean runsFile = NodeSource.isPath(file)
                || ScenarioReader.merged(file, new StudentFiles(console.directory(), "."), overrides)
                        .filter(scenario -> !NodeGroups.in(scenario).isEmpty())
                        .isPresent();
        if (runsFile) {
            throw new UsageException(
                    "'grade' does not take Java files that extend Node, because one student's endless"
                            + " loop or full heap could harm the others. Give each student's file to 'dsim run' or 'dsim hunt'");
        }
    }

    private static Set<String> groupsIn(Console console, String file, Overrides overrides) {
        Set<String> names = new LinkedHashSet<>();
        new ScenarioReader(console.algorithms())
                .read(file, new StudentFiles(console.directory(), "."), overrides, tree -> {
                    names.addAll(tree.mappingsIn("nodes").keySet());
                    return tree;
                });
        return names;
    }

    /// A student has the name of the folder; where two have the same, all have its path.
    List<Submission> students(List<Path> given) {
        List<Path> folders =
                given.stream().map(StudentFolders::normalized).distinct().toList();
        List<Path> all = folders.size() == 1 ? studentsIn(folders.getFirst()) : folders;
        boolean haveOwnNames = all.stream().map(this::nameOf).distinct().count() == all.size();
        List<Submission> students = all.stream()
                .map(folder -> read(haveOwnNames ? nameOf(folder) : folder.toString(), folder))
                .toList();
        boolean isOneStudent = all.size() == 1 && all.equals(folders);
        Set<String> unknown = isOneStudent
                ? ImmutableSet.of()
                : list.without(Stream.concat(students.stream().map(Submission::student), namesBeside(all))
                        .toList());
        if (!unknown.isEmpty()) {
            console.report("in the class list, but not among the folders: " + String.join(", ", unknown));
        }
        if (list.values().isEmpty() && !list.cells().isEmpty()) {
            console.report(
                    "the class list changes no value of the scenario, so only checkers and drawn numbers use its cells."
                            + " A value is a cell PATH=VALUE, or one in a column such as nodes.p.python");
        }
        Submission usual = students.stream()
                .filter(each -> list.of(each.student()).isEmpty())
                .findFirst()
                .orElse(students.getFirst());
        return Stream.concat(
                        students.stream(), unknown.stream().map(name -> usual.withoutFolder(name, list.cellsOf(name))))
                .toList();
    }

    /// The names of the folders beside the graded folders. A teacher who names a few late students leaves these out on
    /// purpose, so their students do not lack a folder.
    private Stream<String> namesBeside(List<Path> folders) {
        return folders.stream()
                .map(folder -> console.directory()
                        .resolve(folder)
                        .toAbsolutePath()
                        .normalize()
                        .resolveSibling("")
                        .toFile())
                .distinct()
                .flatMap(parent -> Stream.ofNullable(parent.listFiles(File::isDirectory)))
                .flatMap(Stream::of)
                .map(File::getName);
    }

    /// The present work of a student; the given work if the student has no folder now.
    Submission readAgain(Submission student) {
        boolean hasFolder =
                student.hasFolder() && Files.exists(console.directory().resolve(student.folder()));
        return hasFolder ? read(student.student(), Path.of(student.folder())) : student;
    }

    /// The parts of the scenario that a student with a folder may see.
    StudentView viewOf(Submission student) {
        return Objects.requireNonNull(views.get(student.student()));
    }

    /// The lab as a student with a folder has it at home. Thread safe.
    LabCopy copyFor(Submission student) {
        StudentFiles loader = new StudentFiles(console.directory(), student.folder());
        ScenarioReader reader = new ScenarioReader(console.algorithms());
        Map<String, Optional<String>> folders = new LinkedHashMap<>();
        ParseResult written = reader.read(file, loader, Overrides.none().withSeed("1"), tree -> {
            folders.putAll(ProgramPaths.foldersOfGroups(tree));
            return ProgramPaths.withFolder(tree, student.groups(), student.folder());
        });
        return new LabCopy(
                real(file),
                loader.ofTeacher().stream().map(this::real).collect(ImmutableSet.toImmutableSet()),
                written.draft(),
                written.definition().flatMap(YamlText::mapping),
                groups.needsReference(folders, student.groups()),
                this::real);
    }

    private Path real(String name) {
        Path path = console.directory().resolve(name);
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return path.toAbsolutePath().normalize();
        }
    }

    private String nameOf(Path folder) {
        return String.valueOf(
                console.directory().resolve(folder).toAbsolutePath().normalize().getFileName());
    }

    Submission reference(Path folder) {
        return read("", normalized(folder));
    }

    private static Path normalized(Path folder) {
        return folder.normalize().toString().isEmpty() ? Path.of(".") : folder.normalize();
    }

    /// A folder is the class if it lacks the programs, and a folder in it has them or is in the class list.
    private List<Path> studentsIn(Path folder) {
        Path real = console.directory().resolve(folder);
        if (!Files.isDirectory(real) || read(nameOf(folder), folder).lack().isEmpty()) {
            return List.of(folder);
        }
        try (Stream<Path> entries = Files.list(real)) {
            List<String> all = entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(name -> !name.matches("\\..*|__\\w+|dsim-(runs|sweeps)"))
                    .sorted()
                    .toList();
            List<String> names = all.stream()
                    .filter(name -> Files.isDirectory(real.resolve(name)))
                    .toList();
            boolean isClass = names.stream()
                    .anyMatch(name -> list.has(name)
                            || read(name, normalized(folder.resolve(name)))
                                    .lack()
                                    .isEmpty());
            if (isClass && names.size() < all.size()) {
                console.report("not graded, because each student needs a folder in '" + folder + "': "
                        + String.join(", ", Iterables.filter(all, name -> !names.contains(name))));
            }
            return isClass ? Lists.transform(names, name -> normalized(folder.resolve(name))) : List.of(folder);
        } catch (IOException e) {
            throw new UsageException("'" + folder + "' cannot be read: " + IoErrors.of(e));
        }
    }

    private Submission read(String student, Path path) {
        String folder = path.toString();
        if (!Files.exists(console.directory().resolve(folder))) {
            throw new UsageException("no such folder: '" + folder + "'");
        }
        Overrides own = overrides.with(Lists.transform(list.of(student), Edit::set));
        StudentFiles loader = new StudentFiles(console.directory(), folder);
        ScenarioReader reader = new ScenarioReader(console.algorithms());
        Set<String> ofStudent = new LinkedHashSet<>();
        ParseResult reading = reader.read(file, loader, own, tree -> {
            ofStudent.addAll(groups.among(ProgramPaths.foldersOfGroups(tree), () -> runsAlone(reader, own)));
            views.put(student, new StudentView(ProgramPaths.commands(tree), ofStudent));
            try {
                return ProgramPaths.withCells(ProgramPaths.withFolder(tree, ofStudent, folder), list.cellsOf(student));
            } catch (IllegalArgumentException e) {
                throw new UsageException("in the class list's row for " + student + ", " + e.getMessage());
            }
        });
        if (reading.scenario().isEmpty() && !list.of(student).isEmpty()) {
            console.report("with the values that the class list gives " + student + ":");
        }
        Scenario scenario = errors.report(reading);
        if (!list.of(student).isEmpty()) { // the report of the class does not say whose row has set a check aside
            Untested.of(reading.setAside()).sentence().ifPresent(line -> console.report(student + ": " + line));
        }
        if (!scenario.hasPrograms()) {
            throw new UsageException(
                    "'" + file + "' starts no program. To verify the records of students, use 'replay --against'");
        }
        console.inputs().run(scenario);
        return Submission.of(student, folder, reading, ofStudent, list.cellsOf(student), loader.lack());
    }

    private boolean runsAlone(ScenarioReader reader, Overrides own) {
        StudentFiles files = new StudentFiles(console.directory(), ".");
        return reader.read(file, files, own).scenario().isPresent()
                && files.lack().isEmpty();
    }
}
