package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.MoreCollectors;
import dsim.random.Seed;
import dsim.scenarios.program.Debugger;
import dsim.scenarios.program.Language;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/// Finds the files of programs in one language, and starts their processes. Thread safe.
public interface Launcher {

    /// One start of a node.
    ///
    /// @param commandLine with the placeholders replaced
    /// @param hashNumber from 0; starts with different numbers should hash strings differently
    /// @param setup what the process has to know before it runs, such as its host and its disk
    record Start(
            ProgramNode node,
            String commandLine,
            int hashNumber,
            ImmutableMap<String, Object> setup,
            Optional<Debugger> debugger) {}

    /// The processes of one run.
    interface Session extends AutoCloseable {

        /// A directory for this run, which does not outlast dsim.
        Path directory();

        /// Starts a process, and gives it the setup.
        NodeProcess start(Start start) throws IOException;

        /// Where threads of a node can be stopped, such as `the program's classes, not in raft.jar`.
        String switchScope(ProgramNode node) throws IOException;

        /// Removes the directory.
        @Override
        void close();
    }

    static Launcher of(Language language) {
        return Services.LAUNCHERS.stream()
                .filter(launcher -> launcher.language() == language)
                .collect(MoreCollectors.onlyElement());
    }

    Language language();

    /// The version of the language, such as `3.11.7`.
    ///
    /// @throws dsim.sim.socket.ProgramException if it is not installed
    String version();

    /// The files of the nodes of one group.
    ///
    /// @param typed the lines that the scenario types
    SortedSet<Path> files(List<ProgramNode> group, List<String> typed) throws IOException;

    /// The working directory of a node.
    Path cwd(ProgramNode node) throws IOException;

    /// Prepares a run of these nodes.
    ///
    /// @throws dsim.sim.socket.ProgramException if a program cannot start
    Session open(Seed seed, List<ProgramNode> nodes) throws IOException;
}
