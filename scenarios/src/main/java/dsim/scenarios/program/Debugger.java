package dsim.scenarios.program;

import java.time.Duration;

/// Lets a user debug one node. The node has no limit of real time, and the run has the same digest as without the
/// debugger.
public interface Debugger {

    /// Longer than any session.
    Duration STEP_LIMIT = Duration.ofDays(365);

    /// The name of the node.
    String node();

    /// The port of the loopback interface at which a Java node waits; 0: any.
    int port();

    /// Called at each start of a Java node, when it waits for a debugger.
    ///
    /// @param kill ends the process, which cannot notice the end of dsim while it is stopped
    void onListening(int port, Runnable kill);

    /// Shows output of pdb.
    void print(String text);

    /// The next command for pdb, with its line break; empty at the end of the input.
    String readLine();
}
