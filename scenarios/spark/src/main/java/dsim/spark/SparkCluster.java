package dsim.spark;

import dsim.scenarios.cluster.Cluster;
import dsim.scenarios.cluster.ClusterException;
import java.util.List;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.package$;

/** An Apache Spark cluster. Each task is a job of its own, so that new ones can depend on the results of others. */
public final class SparkCluster implements Cluster {

    private final String master;
    private final JavaSparkContext context;
    private volatile boolean isClosed;

    /**
     * Connects to a cluster. System properties {@code spark.*} add to the configuration.
     *
     * @param master such as {@code spark://127.0.0.1:7077}
     * @param defaults the settings that no system property has
     * @param jars what the tasks need
     * @throws ClusterException if the master does not accept this program
     */
    public SparkCluster(String master, Map<String, String> defaults, List<String> jars) {
        this.master = master;
        SparkConf settings = new SparkConf();
        defaults.forEach(settings::setIfMissing);
        settings.setMaster(master)
                .set("spark.jars", String.join(",", jars) + "," + settings.get("spark.jars", ""))
                .setIfMissing("spark.app.name", "dsim")
                .setIfMissing("spark.ui.enabled", "false")
                .set("spark.executor.userClassPathFirst", "true"); // dsim's versions of libraries that Spark has, too
        try {
            context = new JavaSparkContext(settings);
        } catch (RuntimeException e) {
            throw refused(e);
        }
    }

    private ClusterException refused(RuntimeException cause) {
        return new ClusterException(
                master
                        + " does not accept this program: a setting may be wrong, or it is of another version than Spark "
                        + package$.MODULE$.SPARK_VERSION()
                        + ", or no master; SPARK_HOME selects the version. Spark says: " + firstLine(cause),
                cause);
    }

    @Override
    public int processors() {
        if (isClosed || context.sc().isStopped()) {
            return 0;
        }
        boolean hasExecutor =
                context.sc().statusTracker().getExecutorInfos().length > 1; // the first one is this process
        return hasExecutor || context.isLocal() ? context.defaultParallelism() : 0;
    }

    @Override
    public byte[] execute(Task task) {
        try {
            return context.parallelize(List.of(task), 1)
                    .map(Task::call)
                    .collect()
                    .get(0);
        } catch (Exception e) { // also the checked exceptions that Spark does not declare
            throw new ClusterException(master + " stopped: " + firstLine(e), e);
        }
    }

    private static String firstLine(Exception e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    @Override
    public void close() {
        isClosed = true;
        context.close();
    }
}
