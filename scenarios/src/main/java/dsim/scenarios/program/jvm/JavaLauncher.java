package dsim.scenarios.program.jvm;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.node.Behaviour;
import dsim.random.Seed;
import dsim.scenarios.program.JavaCommand;
import dsim.scenarios.program.Language;
import dsim.scenarios.program.ProgramSettings.Edition;
import dsim.scenarios.program.process.Launcher;
import dsim.scenarios.program.process.ProgramNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Starts Java programs, each node in a JVM of its own, from the JDK on which dsim runs.
public final class JavaLauncher implements Launcher {

    @Override
    public Language language() {
        return Language.JAVA;
    }

    @Override
    public String version() {
        return Jdk.version();
    }

    @Override
    public SortedSet<Path> files(List<ProgramNode> group, List<String> typed) throws IOException {
        DataFiles data = new DataFiles();
        SortedSet<Path> files = new TreeSet<>();
        Set<JavaCommand> programs = new HashSet<>();
        for (ProgramNode node : group) {
            JavaCommand command = JavaCommand.parse(node.commandLine());
            if (programs.add(command.program())) {
                ClassPath program =
                        new ClassPath(command, folder(node), node.config().edition());
                files.addAll(program.files());
                data.addProgram(program);
                if (program.edition().has(Behaviour.CLASS_PATH_AS_GIVEN)) {
                    data.addResources(program, folder(node), cwd(node));
                }
            }
            List<String> input = Lists.transform(
                    node.config().input(),
                    line -> line.expand(
                            node.name(), node.number(), node.config().groupSize(), _ -> 0));
            data.addNode(
                    cwd(node),
                    Iterables.concat(
                            ImmutableList.of(node.name()),
                            command.arguments(),
                            command.options(),
                            command.environment().values(),
                            input,
                            typed));
        }
        files.addAll(data.find());
        return files;
    }

    static Path folder(ProgramNode node) throws IOException {
        return Path.of(node.config().folder()).toRealPath();
    }

    /// A source without a package is started in its directory, unless that is the one of a Maven or Gradle project.
    @Override
    public Path cwd(ProgramNode node) throws IOException {
        if (node.givenCwd().isPresent()) {
            return folder(node).resolve(node.givenCwd().get()).toRealPath();
        }
        Edition edition = node.config().edition();
        return ClassPath.mainSource(JavaCommand.parse(node.commandLine()), folder(node), edition)
                .filter(source -> source.packagePath().isEmpty())
                .map(JavaSourceFile::root)
                .filter(root ->
                        !edition.has(Behaviour.MAVEN_LAYOUT) || !root.toString().matches(".*/src/(main|test)/java"))
                .orElse(folder(node));
    }

    @Override
    public Session open(Seed seed, List<ProgramNode> nodes) throws IOException {
        return new JavaSession(seed, nodes);
    }
}
