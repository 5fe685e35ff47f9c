package dsim.scenarios.program.process;

import dsim.fault.FaultReport;
import dsim.scenarios.program.Checker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Calls checkers. They are Python files, whatever the language of the programs.
public interface CheckerLauncher {

    /// Implements [dsim.scenarios.program.Programs#check].
    ///
    /// @param directory an empty one, for this call
    /// @param disks for each node, where its files and its working directory are
    /// @param onRead receives the path of each file that the checker has read, and a word for any other input
    Checker.Result call(
            Checker<?> checker,
            Path directory,
            List<Checker.Line> lines,
            List<Checker.Sent> messages,
            FaultReport faults,
            Map<String, Object> disks,
            Consumer<String> onRead)
            throws IOException;
}
