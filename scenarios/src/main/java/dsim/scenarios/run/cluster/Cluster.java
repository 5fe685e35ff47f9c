package dsim.scenarios.run.cluster;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.function.Function;

/// A connection to a cluster of machines.
public interface Cluster extends AutoCloseable {

    /// Work for one processor. An exception would only make the cluster repeat it: failures are part of the result.
    interface Task extends Serializable {

        /// Does the work, on a machine of the cluster.
        ///
        /// @param files finds a file that was [sent][Cluster#send], by its name. Its directory is removed in the end
        byte[] call(Function<String, Path> files);
    }

    /// The number of processors that the cluster has given to this program so far.
    int processors();

    /// Makes a file available to all later tasks. It has to exist until the connection ends.
    ///
    /// @throws ClusterException if the cluster was closed
    void send(Path file);

    /// Executes a task. If its machine is lost, another one repeats it. Called from several threads.
    ///
    /// @throws ClusterException if the cluster cannot execute it, or was closed
    byte[] execute(Task task);

    /// Ends all tasks and the connection.
    @Override
    void close();
}
