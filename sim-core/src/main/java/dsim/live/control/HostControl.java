package dsim.live.control;

import com.google.common.collect.ImmutableList;
import dsim.check.Basis.Period;
import java.time.Duration;

/// Access to a live host between the steps of its nodes. While the host runs, call these methods only on its thread.
///
/// @param <P> a planned step
public interface HostControl<P> {

    /// The time since the run began.
    long nanos();

    /// Runs a task on the host's thread at a time since the run began. Tasks with the same time run in the order of
    /// these calls.
    void at(long nanos, Runnable task);

    /// Runs a task after the nodes without a delay have started, and before any of them reads a message. Call this
    /// before the run.
    void afterStarts(Runnable task);

    /// Carries out a planned step. Call this in a task; all steps of one task have the same time, which is returned.
    long carryOut(String node, P step);

    /// The longest time by which the host has been late for a timer.
    Duration longestDelay();

    /// The periods of at least a second in which the host stood still. Call this after the run.
    ImmutableList<Period> stallsUntil(Duration end);

    Contacts contacts();

    /// The latest conversations with other programs, oldest first.
    ImmutableList<Conversation> conversations();

    /// Sets the requests and faults, before the run.
    void follow(Script script);

    /// Whether a node runs or is paused.
    boolean isUp(String node);

    /// Whether a fault has crashed a node, so that it can be restarted.
    boolean isCrashed(String node);

    /// Whether no task and no timer is waiting, so that only a message can cause another step.
    boolean isIdle();
}
