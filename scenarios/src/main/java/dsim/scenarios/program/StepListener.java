package dsim.scenarios.program;

import dsim.actor.Address;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Set;

/// A listener of a run that also follows the steps of programs. A program that only sleeps and computes causes no trace
/// event.
public interface StepListener extends TraceSink {

    /// Called when a node has started its process, also after a restart.
    default void onProcess(ProcessHandle process) {}

    /// Called when all threads of a program wait. It may stop the run, as at an event.
    ///
    /// @param hasDeadline whether one of them continues at some time by itself
    default void onStep(Address node, boolean hasDeadline) {}

    /// Called when a program with so many threads is interrupted between two steps.
    default void onPreemption(int threads) {}

    /// Called after the run, with the variations that could have changed it.
    default void onRelevant(Set<Variation> variations) {}

    /// Called before a program reports a syntax error that a later version of its language would not find.
    default void onNewerSyntax(Address node) {}

    /// Called when a node is given 0 for the port of a server, because that server has no port yet.
    default void onUnfilledPort(Address node, String server) {}

    /// Called after the run, with the warnings about the rules of `watch` that have matched nothing.
    default void onIdleRules(List<String> warnings) {}
}
