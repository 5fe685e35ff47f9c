package dsim.scenarios.hunt;

import dsim.actor.Address;
import dsim.scenarios.program.StepListener;
import dsim.trace.TraceEvent;

/** Notices whether thread switches can matter to any program in the runs that it follows. */
public final class ThreadUse implements StepListener {

    private boolean isConcurrent;

    public boolean isConcurrent() {
        return isConcurrent;
    }

    @Override
    public void onConcurrency() {
        isConcurrent = true;
    }

    @Override
    public void onStep(Address node, boolean hasDeadline) {}

    @Override
    public void on(TraceEvent event) {}

    @Override
    public boolean readsSizes() {
        return false;
    }
}
