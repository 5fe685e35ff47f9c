package dsim.live;

import dsim.actor.DisconnectCause;

/// Records the steps of the nodes of a host.
@FunctionalInterface
public interface StepSink {

    /// Records a step. Called on the thread of the host, after the step.
    void on(Step step);

    /// Records a step whose input is [Input.Ended], with the true cause of that end.
    default void onEnded(Step step, DisconnectCause cause) {
        on(step);
    }
}
