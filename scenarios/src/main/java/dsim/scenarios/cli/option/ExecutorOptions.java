package dsim.scenarios.cli.option;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cluster.Cluster;
import dsim.scenarios.cluster.ClusterExecutor;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.study.LocalExecutor;
import dsim.scenarios.study.RunExecutor;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select where runs are executed. They do not affect the results. */
public final class ExecutorOptions {

    /** More than one, so that the next batch already waits when a processor becomes free. */
    private static final int BATCHES_PER_PROCESSOR = 3;

    private static final int BATCHES_MAX = 1024;
    private static final long POLL_MILLIS = 100;
    private static final long PATIENCE_MILLIS = 15_000;

    @Mixin
    private Jobs jobs = new Jobs();

    @Option(
            names = "--on",
            paramLabel = "URL",
            description = "Spark cluster that executes the runs, such as spark://HOST:7077 (default: this machine).")
    private Optional<String> cluster = Optional.empty();

    /**
     * Checks the options.
     *
     * @throws UsageException if one of them is invalid
     */
    public void check(Console console) {
        jobs.count();
        cluster.ifPresent(url -> new SparkConnection(console, url));
    }

    /**
     * Connects to the cluster, if there is one, and waits until it has a free processor.
     *
     * @param interruption ends the runs
     */
    public RunExecutor open(Console console, Scenario scenario, Interruption interruption) throws InterruptedException {
        if (cluster.isEmpty()) {
            return new LocalExecutor(jobs.count(), interruption);
        } else if (scenario.hasPrograms()) {
            throw new UsageException("Python programs run only on this machine: remove --on");
        }
        Cluster connected = new SparkConnection(console, cluster.get()).open();
        interruption.stops(connected::close);
        for (long waited = 0; connected.processors() == 0 && !interruption.isWanted(); waited += POLL_MILLIS) {
            Thread.sleep(POLL_MILLIS);
            if (waited == PATIENCE_MILLIS) {
                console.report("waiting for " + cluster.get()
                        + ": none of its workers has a free processor and enough memory");
            }
        }
        int batches = Math.min(BATCHES_MAX, BATCHES_PER_PROCESSOR * Math.max(1, connected.processors()));
        return new ClusterExecutor(connected, batches, interruption::isWanted);
    }
}
