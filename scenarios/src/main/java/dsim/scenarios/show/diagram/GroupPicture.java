package dsim.scenarios.show.diagram;

import dsim.trace.TraceSink;
import java.util.Set;

/// A sink that shows the state of all nodes, and would draw wrong conclusions from the events of only some nodes.
public interface GroupPicture extends TraceSink {

    /// Learns before the first event that other processes run all nodes but these.
    void limitTo(Set<String> local);
}
