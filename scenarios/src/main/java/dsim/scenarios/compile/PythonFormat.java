package dsim.scenarios.compile;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Algorithm;
import dsim.scenarios.model.Group;
import dsim.scenarios.python.LinePattern;
import dsim.scenarios.python.PythonCommand;
import dsim.scenarios.python.PythonConfig;
import dsim.scenarios.python.Template;
import dsim.scenarios.python.WatchRule;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The keys of a group that runs a Python program. Reading them runs nothing. */
public final class PythonFormat {

    static final String PYTHON = "python";
    static final Scalar<Template> TEMPLATE = ValueTypes.TEXT.map("a text (in quotes if it has braces)", Template::new);
    static final Scalar<LinePattern> PATTERN = ValueTypes.TEXT.map("a text or regular expression", LinePattern::new);

    /** The most nodes of a scenario with programs. Each program is a process. */
    static final int NODES_MAX = 500;

    private static final Parameter<LinePattern> LINE =
            Parameter.of("line", PATTERN, "text or regular expression in a printed line");
    private static final Parameter<Optional<Template>> ID =
            Parameter.of("id", ValueTypes.maybe(TEMPLATE), "identity of this node, such as $1");
    private static final Parameter<Optional<Template>> LEADER =
            Parameter.of("leader", ValueTypes.maybe(TEMPLATE), "self, other, none, or an identity such as $1");

    private static final Parameter<Template> COMMAND =
            Parameter.of(PYTHON, TEMPLATE, "a Python file and its arguments, in the place of 'run'");
    private static final Parameter<String> FOLDER =
            Parameter.of("folder", ValueTypes.TEXT, ".", "where the program is, from the scenario file");
    private static final Parameter<Optional<Template>> CWD = Parameter.of(
            "cwd", ValueTypes.maybe(TEMPLATE), "working directory, from 'folder' (default: that of the program)");
    private static final Parameter<ImmutableList<Template>> INPUT =
            Parameter.of("input", ValueTypes.list(TEMPLATE), "[]", "lines for input()");
    private static final Parameter<PythonConfig.Writes> WRITES = Parameter.of(
            "writes", ValueTypes.oneOf(PythonConfig.Writes.class), "whole", "how the program's writes to TCP arrive");
    private static final Parameter<PythonConfig.Disk> DISK = Parameter.of(
            "disk", ValueTypes.oneOf(PythonConfig.Disk.class), "own", "whether nodes see each other's files");
    private static final Parameter<ImmutableList<WatchRule>> WATCH = Parameter.of(
            "watch",
            ValueTypes.list(RecordType.checked(
                    "a rule such as {line: I lead, leader: self}",
                    Parameters.of(LINE, ID, LEADER),
                    (values, mapping, scope) ->
                            Optional.of(new WatchRule(values.get(LINE), values.get(ID), values.get(LEADER))))),
            "[]",
            "rules by which printed lines set facts");
    private static final Parameter<Duration> HANDOVER =
            Parameter.of("handover", ValueTypes.DURATION, "2s", "how long two programs may lead at once");
    private static final Parameter<PythonConfig.Exceptions> EXCEPTIONS = Parameter.of(
            "exceptions",
            ValueTypes.oneOf(PythonConfig.Exceptions.class),
            "fail",
            "whether an uncaught exception fails the run");

    public static final Parameters KEYS =
            Parameters.of(COMMAND, FOLDER, CWD, INPUT, WRITES, DISK, WATCH, HANDOVER, EXCEPTIONS);

    private PythonFormat() {}

    static boolean hasPrograms(Scope scope) {
        return scope.algorithms().stream().anyMatch(PythonFormat::isPython);
    }

    static boolean isPython(Algorithm<?, ?, ?> algorithm) {
        return algorithm.config() == PythonConfig.class;
    }

    /** The configuration of a group, after its files and placeholders have been checked for each node. */
    static Optional<PythonConfig> config(
            Values values, Tree.Mapping mapping, ImmutableMap<Address, Integer> nodes, Scope scope) {
        if (scope.isLive() || !scope.files().allowsPrograms()) {
            return scope.refuse(
                    mapping.keyPlace(PYTHON),
                    "Python programs run only from a scenario file, in the simulator on your own machine");
        }
        String folder = rebaseFolder(values.get(FOLDER), mapping);
        Optional<String> path = scope.files().locate(folder);
        Optional<Template> cwd = values.get(CWD);
        if (path.isEmpty()) {
            return scope.refuse(mapping.valuePlace(FOLDER.name()), "no such directory: '" + folder + "'");
        }
        check(
                cwd.stream().toList(),
                mapping.valuePlace(CWD.name()),
                nodes,
                scope,
                directory -> checkArgument(
                        scope.files().locate(within(folder, directory)).isPresent(),
                        "no such directory: '%s'",
                        within(folder, directory)));
        List<Template> facts = values.get(WATCH).stream()
                .flatMap(rule -> Stream.concat(rule.id().stream(), rule.leader().stream()))
                .toList();
        check(
                ImmutableList.of(values.get(COMMAND)),
                mapping.valuePlace(PYTHON),
                nodes,
                scope,
                line -> requireFile(PythonCommand.parse(line), folder, scope));
        check(values.get(INPUT), mapping.valuePlace(INPUT.name()), nodes, scope, line -> {});
        check(facts, mapping.valuePlace(WATCH.name()), nodes, scope, fact -> {});
        return Optional.of(new PythonConfig(
                values.get(COMMAND),
                path.get(),
                cwd,
                values.get(INPUT),
                values.get(WRITES),
                values.get(DISK),
                values.get(WATCH),
                values.get(HANDOVER),
                values.get(EXCEPTIONS)));
    }

    /** Makes the folder relative to the loader instead of the scenario file, so that the resolved scenario needs no file. */
    private static String rebaseFolder(String given, Tree.Mapping mapping) {
        SourceRange place = mapping.valuePlace(FOLDER.name());
        Source source =
                place.origin().kind() == Source.Kind.DEFAULT ? mapping.place().origin() : place.origin();
        String folder = source.kind() == Source.Kind.FILE
                ? ScenarioTree.beside(source.name(), given).replaceFirst("(.)/\\.$", "$1")
                : given;
        mapping.put(FOLDER.name(), mapping.keyPlace(FOLDER.name()), new Tree.Leaf(place, folder, true));
        return folder;
    }

    /** Gives a scenario as written the folders of the resolved one, so that it can be saved in the directory of the loader. */
    static Tree.Mapping withFoldersOf(Tree.Mapping resolved, Tree.Mapping written) {
        Tree.Mapping groups = child(resolved, "nodes");
        for (String name : groups.entries().keySet()) {
            child(groups, name).text(FOLDER.name()).ifPresent(folder -> {
                SourceRange place = SourceRange.beginningOf(Source.commandLine(folder));
                child(child(written, "nodes"), name).put(FOLDER.name(), place, new Tree.Leaf(place, folder, true));
            });
        }
        return written;
    }

    private static Tree.Mapping child(Tree.Mapping parent, String key) {
        return (Tree.Mapping) parent.value(key).orElseThrow();
    }

    private static String within(String folder, String file) {
        return folder.equals(".") ? file : ScenarioTree.beside(folder + "/", file);
    }

    private static void check(
            List<Template> templates,
            SourceRange place,
            ImmutableMap<Address, Integer> nodes,
            Scope scope,
            Consumer<String> check) {
        ToIntFunction<String> port = name -> {
            checkArgument(
                    scope.nodes(name).equals(Optional.of(ImmutableList.of(Group.address(name)))),
                    "{port:%s} needs the name of a single node",
                    name);
            return 0;
        };
        try {
            templates.forEach(template ->
                    nodes.forEach((node, number) -> check.accept(template.expand(node.host(), number, port))));
        } catch (IllegalArgumentException e) {
            scope.refuse(place, String.valueOf(e.getMessage()));
        }
    }

    /** A module may be installed, which only Python can tell. */
    private static void requireFile(PythonCommand command, String folder, Scope scope) {
        if (!command.module().isEmpty()) {
            return;
        }
        String file = within(folder, command.file());
        try {
            scope.files().read(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the program '" + file + "'", e);
        }
    }
}
