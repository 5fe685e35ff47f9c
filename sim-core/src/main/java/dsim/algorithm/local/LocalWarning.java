package dsim.algorithm.local;

import dsim.trace.TraceSink;
import java.util.Optional;

/// Watches the nodes of one group in a process that runs only some nodes of a scenario, and warns of trouble with the
/// other processes.
public interface LocalWarning extends TraceSink {

    /// The warning without its last full stop, or empty if there is no trouble so far. Once given, a warning does not
    /// change.
    Optional<String> text();
}
