package dsim.algorithm.local;

import dsim.trace.TraceEvent;
import java.util.List;

/// The result of one node since its latest start. A process that runs only some nodes of a scenario reports this in
/// place of a verdict.
public interface NodeResult {

    /// Takes the next event of this node.
    void on(TraceEvent event);

    /// The result, as clauses whose subject is the node, such as `follows p3`. There may be none.
    List<String> clauses();
}
