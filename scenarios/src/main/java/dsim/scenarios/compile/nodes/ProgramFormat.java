package dsim.scenarios.compile.nodes;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.algorithm.AlgorithmDefinition;
import dsim.node.Behaviour;
import dsim.random.Seed;
import dsim.scenarios.compile.value.NamedFiles;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.DrawnNumbers;
import dsim.scenarios.program.Language;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.Template;
import dsim.scenarios.program.TypePatterns;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.UnionType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The keys of a group that runs a program. Reading them runs nothing.
public final class ProgramFormat {

    private static final Scalar<Template> TEMPLATE = WatchFormat.TEMPLATE;

    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");
    private static final Pattern SHELL_OPERATOR = Pattern.compile("\\s([12]?[<>|&]\\S*)");

    /// The most nodes of a scenario with programs. Each program is a process.
    static final int NODES_MAX = 500;

    private static final ImmutableMap<Language, Parameter<Template>> COMMANDS = ImmutableMap.of(
            Language.PYTHON,
                    Parameter.of(
                            Language.PYTHON.key(), TEMPLATE, "a Python file and its arguments, in the place of 'run'"),
            Language.JAVA,
                    Parameter.of(
                            Language.JAVA.key(),
                            TEMPLATE,
                            "a Java source file, class or jar and its arguments, in the place of 'run'"));
    private static final Parameter<String> FOLDER = Parameter.of(
            ProgramPaths.FOLDER, ValueTypes.TEXT, ".", "the folder of the program, relative to the scenario file");
    private static final Parameter<Optional<Template>> CWD = Parameter.of(
            "cwd",
            ValueTypes.maybe(TEMPLATE),
            "the working directory, relative to 'folder' (default: the program's folder)");
    private static final Parameter<ImmutableList<Template>> INPUT =
            Parameter.of(ProgramPaths.INPUT, ValueTypes.list(TEMPLATE), "[]", "lines for standard input");
    private static final Parameter<ProgramSettings.Writes> WRITES = Parameter.of(
            "writes",
            ValueTypes.oneOf(ProgramSettings.Writes.class),
            "whole",
            "whether the program's TCP writes arrive whole, or may be split or merged");
    private static final Parameter<ProgramSettings.Reads> READS = Parameter.of(
            "reads",
            ValueTypes.oneOf(ProgramSettings.Reads.class),
            "any",
            "with 'whole', TCP writes to this group are never split or merged");
    private static final Parameter<ProgramSettings.Disk> DISK = Parameter.of(
            "disk", ValueTypes.oneOf(ProgramSettings.Disk.class), "own", "whether nodes see each other's files");
    private static final Parameter<ImmutableList<WatchRule>> WATCH = Parameter.of(
            "watch",
            ValueTypes.list(WatchFormat.RULE),
            "[]",
            "rules that turn a program's printed lines and messages into facts, which checks can judge");
    private static final Parameter<Duration> HANDOVER =
            Parameter.of("handover", ValueTypes.DURATION, "2s", "how long two programs may lead at once");
    private static final Parameter<ProgramSettings.Exceptions> EXCEPTIONS = Parameter.of(
            "exceptions",
            ValueTypes.oneOf(ProgramSettings.Exceptions.class),
            "fail",
            "whether an uncaught exception fails the run");

    /// Follows `exceptions`, where the migration of earlier records looks for it.
    private static final Parameter<ProgramSettings.Edition> EDITION = Parameter.of(
            "edition",
            ValueTypes.oneOf(Maps.uniqueIndex(
                    ImmutableList.copyOf(ProgramSettings.Edition.values()), each -> String.valueOf(each.number()))),
            String.valueOf(ProgramSettings.Edition.NEWEST.number()),
            "the version of the simulated machine; 1 to 6 behave like dsim 0.2.0 to 0.7.0, and 7 like 0.22.0");

    private static final Parameter<Optional<ImmutableList<String>>> LINES = Parameter.of(
            "at",
            ValueTypes.maybe(ValueTypes.list(ValueTypes.TEXT.where(ProgramFormat::place))),
            "the only lines at which threads may be interrupted");
    private static final Parameter<Optional<ImmutableList<String>>> LIBRARIES = Parameter.of(
            "in",
            ValueTypes.maybe(ValueTypes.list(ValueTypes.TEXT)),
            "packages or jars in which threads may be interrupted, in addition to your own code");
    private static final Parameter<ProgramSettings.Switches> SWITCHES = Parameter.of(
            "switches",
            new UnionType<>(
                    ValueTypes.oneOf(ImmutableMap.of(
                            "at-waits",
                            ProgramSettings.Switches.AT_WAITS,
                            "anywhere",
                            ProgramSettings.Switches.ANYWHERE)),
                    RecordType.of(
                            "a mapping such as {at: [peer.py:12]} or {in: [org.jgroups]}",
                            Parameters.of(LINES, LIBRARIES),
                            ProgramFormat::switches)),
            "at-waits",
            "where threads switch: at-waits, anywhere, {at: [FILE:LINE]}, or {in: [PACKAGE or JAR]}");
    private static final Parameter<ProgramSettings.Hash> HASH = Parameter.of(
            "hash",
            ValueTypes.oneOf(ProgramSettings.Hash.class),
            "shared",
            "with 'own', each process has its own hash() of strings in Python, or order of Set.of in Java;"
                    + " a group with a 'link' rule has 'own' by default");
    private static final Parameter<Optional<TypePatterns>> MESSAGE_TYPE = Parameter.of(
            "message-type",
            ValueTypes.maybe(new TypePatternsType()),
            "regular expression whose first group is the type of a message, or {TYPE: PATTERN, ...}");

    /// The keys besides the command line.
    public static final Parameters KEYS = Parameters.of(
            FOLDER,
            CWD,
            INPUT,
            WRITES,
            READS,
            DISK,
            WATCH,
            HANDOVER,
            EXCEPTIONS,
            EDITION,
            SWITCHES,
            HASH,
            MESSAGE_TYPE);

    private ProgramFormat() {}

    /// The language whose key a group has, if any.
    static Optional<Language> languageOf(Tree.Mapping group) {
        return Stream.of(Language.values())
                .filter(language -> group.value(language.key()).isPresent())
                .findFirst();
    }

    /// Reads the keys of a group that runs a program, and adds their defaults to the group.
    static Optional<Values> read(Tree.Mapping group, Scope scope) {
        boolean namesHash = group.value(HASH.name()).isPresent();
        Optional<Values> values = keys(languageOf(group).orElseThrow()).read(group, scope);
        if (namesHash || values.filter(ProgramFormat::needsOwnHashes).isEmpty()) {
            return values;
        }
        group.put(HASH.name(), group.place(), new Tree.Leaf(group.place(), "own", false));
        return Optional.of(values.orElseThrow().with(HASH, ProgramSettings.Hash.OWN));
    }

    /// Peers that take their neighbours from a set would all choose the same neighbours if they shared its order.
    private static boolean needsOwnHashes(Values values) {
        return values.get(EDITION).has(Behaviour.OWN_HASHES_IN_OVERLAYS)
                && values.get(WATCH).stream().anyMatch(rule -> rule.values().containsKey(WatchRule.Key.LINK));
    }

    static Parameters keys(Language language) {
        return Parameters.of(requireNonNull(COMMANDS.get(language))).and(KEYS.all());
    }

    /// The keys of all languages.
    static Parameters allKeys() {
        return new Parameters(ImmutableList.copyOf(COMMANDS.values())).and(KEYS.all());
    }

    private static ProgramSettings.Switches switches(Values values) {
        ImmutableList<String> lines = values.get(LINES).orElse(ImmutableList.of());
        ImmutableList<String> libraries = values.get(LIBRARIES).orElse(ImmutableList.of());
        return new ProgramSettings.Switches(!lines.isEmpty() || !libraries.isEmpty(), lines, libraries);
    }

    private static String place(String text) {
        checkArgument(text.matches(".+:[0-9]+"), "expected a file and a line, such as peer.py:12");
        return text;
    }

    static boolean hasPrograms(Scope scope) {
        return scope.algorithms().stream().anyMatch(ProgramFormat::isProgram);
    }

    public static boolean isProgram(AlgorithmDefinition<?, ?, ?> algorithm) {
        return algorithm.config() == ProgramSettings.class;
    }

    /// The configuration of a group, after its files and placeholders have been checked for each node.
    static Optional<ProgramSettings> config(Values values, GroupFormat.DeclaredGroup group, Scope scope) {
        Tree.Mapping mapping = group.mapping();
        Language language = languageOf(mapping).orElseThrow();
        if (System.getProperty("os.name", "").startsWith("Windows")) {
            return scope.refuse(
                    mapping.keyPlace(language.key()),
                    language.title() + " programs cannot be simulated on Windows itself: use WSL");
        } else if (scope.isLive() || !scope.files().allowsPrograms()) {
            return scope.refuse(
                    mapping.keyPlace(language.key()),
                    language.title() + " programs run only from a scenario file, in the simulator on your own machine");
        }
        return checkedConfig(values, group, language, scope);
    }

    /// The simulator for browsers leaves this method out.
    private static Optional<ProgramSettings> checkedConfig(
            Values values, GroupFormat.DeclaredGroup group, Language language, Scope scope) {
        Tree.Mapping mapping = group.mapping();
        Template command = values.get(requireNonNull(COMMANDS.get(language)));
        String folder = ProgramPaths.rebase(mapping, FOLDER.name());
        Optional<String> path = scope.files().locate(folder);
        Optional<Template> cwd = values.get(CWD);
        if (path.isEmpty()) {
            return scope.refuse(mapping.valuePlace(FOLDER.name()), "no such directory: '" + folder + "'");
        }
        check(
                cwd.stream().toList(),
                mapping.valuePlace(CWD.name()),
                group,
                scope,
                directory -> checkArgument(
                        scope.files().locate(within(folder, directory)).isPresent(),
                        "no such directory: '%s'",
                        within(folder, directory)));
        List<Template> facts = values.get(WATCH).stream()
                .flatMap(rule -> rule.values().values().stream())
                .toList();
        check(
                ImmutableList.of(command),
                mapping.valuePlace(language.key()),
                group,
                scope,
                line -> language.fileIn(line).ifPresent(file -> requireFile(within(folder, file), scope)));
        warnOfShellSyntax(command, mapping.valuePlace(language.key()), scope);
        try {
            group.numbers(scope)
                    .forEach((node, number) -> DrawnNumbers.drawn(command, Seed.of(0), node.host(), number));
        } catch (IllegalArgumentException e) {
            scope.refuse(mapping.valuePlace(language.key()), String.valueOf(e.getMessage()));
        }
        check(values.get(INPUT), mapping.valuePlace(INPUT.name()), group, scope, _ -> {});
        check(facts, mapping.valuePlace(WATCH.name()), group, scope, _ -> {});
        return Optional.of(new ProgramSettings(
                language,
                command,
                group.fullSize(),
                path.get(),
                cwd,
                values.get(INPUT),
                values.get(WRITES),
                values.get(READS),
                values.get(DISK),
                values.get(WATCH),
                values.get(HANDOVER),
                values.get(EXCEPTIONS),
                values.get(EDITION),
                values.get(SWITCHES),
                values.get(HASH),
                values.get(MESSAGE_TYPE)));
    }

    /// This is only a warning, because a program may really expect such an argument.
    private static void warnOfShellSyntax(Template command, SourceRange place, Scope scope) {
        Matcher operator = SHELL_OPERATOR.matcher(QUOTED.matcher(command.text()).replaceAll("quoted"));
        if (operator.find()) {
            scope.diagnostics()
                    .warning(
                            place,
                            "no shell reads this command line, so the program gets '" + operator.group(1)
                                    + "' as an argument; remove it, or put it in quotes if that is intended");
        }
    }

    private static String within(String folder, String file) {
        return folder.equals(".") ? file : NamedFiles.beside(folder + "/", file);
    }

    private static void check(
            List<Template> templates,
            SourceRange place,
            GroupFormat.DeclaredGroup group,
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
            templates.forEach(template -> group.numbers(scope)
                    .forEach((node, number) ->
                            check.accept(template.expand(node.host(), number, group.fullSize(), port))));
        } catch (IllegalArgumentException e) {
            scope.refuse(place, String.valueOf(e.getMessage()));
        }
    }

    private static void requireFile(String file, Scope scope) {
        try {
            scope.files().read(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the program '" + file + "'", e);
        }
    }
}
