package dsim.scenarios.program.process;

import dsim.fault.FaultReport;
import dsim.scenarios.program.Checker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Calls checkers. They are Python files, whatever the language of the programs.
public interface CheckerLauncher {

    /// Implements [dsim.scenarios.program.Programs#check].
    ///
    /// @param directory an empty one, for this call
    /// @param disks for each node, where its files and its working directory are
    Checker.Result call(
            Checker<?> checker,
            Path directory,
            List<Checker.Line> lines,
            List<Checker.Sent> messages,
            FaultReport faults,
            Map<String, Object> disks)
            throws IOException;
}
