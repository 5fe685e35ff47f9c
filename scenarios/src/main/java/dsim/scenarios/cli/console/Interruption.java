package dsim.scenarios.cli.console;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.scenarios.program.StepListener;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.trail.TrailRecorder;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Handles Ctrl-C gracefully: the run stops at its next event, and the process exits after the results are printed. If
/// a Java program has called the command, the caller's interrupt takes the place of Ctrl-C, and the process goes on.
/// Active until closed.
public final class Interruption implements StepListener, TrailRecorder.Follower, AutoCloseable {

    private static final ImmutableSet<Kind> KINDS = Sets.immutableEnumSet(Kind.START, Kind.DELIVER, Kind.TIMER);

    /// The maximum time between Ctrl-C and the end of the process. A busy machine may need many seconds for the report.
    private static final long GRACE_SECONDS = 30;

    private final Console console;
    private final CountDownLatch printed = new CountDownLatch(1);
    private final Thread hook = new Thread(this::stopAndExit, "interruption");
    private volatile boolean isWanted;
    private volatile Runnable stopping = () -> {};

    public Interruption(Console console) {
        this.console = console;
        console.callersInterrupt()
                .ifPresentOrElse(
                        interrupt -> interrupt.thenRun(this::stop),
                        () -> Runtime.getRuntime().addShutdownHook(hook));
    }

    /// Stops the run as Ctrl-C does.
    public void stop() {
        isWanted = true;
        stopping.run();
    }

    private void stopAndExit() {
        stop();
        try {
            if (printed.await(GRACE_SECONDS, TimeUnit.SECONDS)) {
                Runtime.getRuntime().halt(ExitCode.INTERRUPTED); // the same exit code for SIGTERM
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Sets an action that stops a run which may be waiting for events.
    public void stops(Runnable what) {
        stopping = what;
        if (isWanted) {
            what.run();
        }
    }

    /// Whether Ctrl-C was pressed.
    public boolean isWanted() {
        return isWanted;
    }

    /// Throws a [CancellationException] if the user has interrupted the command.
    public void cancelIfWanted() {
        if (isWanted) {
            throw new CancellationException("interrupted");
        }
    }

    @Override
    public void on(TraceEvent event) {
        if (isWanted && KINDS.contains(event.kind())) {
            throw new RunStoppedException("interrupted");
        }
    }

    @Override
    public void onStep(Address node, boolean hasDeadline) {
        if (isWanted) {
            throw new RunStoppedException("interrupted");
        }
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return KINDS;
    }

    /// Flushes the output and lets the process exit.
    @Override
    public void close() {
        stopping = () -> {};
        console.out().flush();
        console.err().flush();
        printed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // the JVM is already shutting down
        }
    }
}
