package dsim.scenarios.cli.option;

import dsim.scenarios.cli.cluster.SparkConnection;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.cluster.Cluster;
import dsim.scenarios.run.cluster.ClusterExecutor;
import dsim.scenarios.run.seeds.LocalExecutor;
import dsim.scenarios.run.seeds.RunExecutor;
import dsim.scenarios.workspace.UsageException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that select where runs are executed. They do not affect the results.
public final class ExecutorOptions {

    private static final long PATIENCE_MILLIS = 15_000;

    @Mixin
    private Jobs jobs = new Jobs();

    @Option(
            names = "--on",
            paramLabel = "URL",
            description = "Master URL of a Spark cluster, such as spark://HOST:7077 or yarn (default: this machine).")
    private Optional<String> cluster = Optional.empty();

    /// Checks the options.
    ///
    /// @throws UsageException if one of them is invalid
    public void check(Console console) {
        jobs.count();
        cluster.ifPresent(url -> new SparkConnection(console, url));
    }

    /// Connects to the cluster, if there is one.
    ///
    /// @param interruption ends the runs
    public RunExecutor open(Console console, Scenario scenario, Interruption interruption) {
        if (cluster.isEmpty()) {
            return new LocalExecutor(jobs.count(scenario), interruption);
        } else if (NodeGroups.areIn(scenario)) {
            throw new UsageException(
                    "a cluster cannot run a Java file: remove --on, or move the algorithm into a project"
                            + " that 'dsim new algorithm' creates");
        }
        Cluster connected = new SparkConnection(console, cluster.get()).open();
        interruption.stops(connected::close);
        ClusterExecutor executor = new ClusterExecutor(connected, console.directory(), interruption::isWanted);
        CompletableFuture.delayedExecutor(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (executor.isWaiting()) {
                        console.report("waiting for " + cluster.get()
                                + ": none of its workers has a free processor and enough memory");
                    }
                });
        return executor;
    }
}
