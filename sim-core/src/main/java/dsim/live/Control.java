package dsim.live;

import dsim.live.control.Contacts;
import dsim.live.control.HostControl;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Implements the control of a host on its sockets. */
@SuppressWarnings("FutureReturnValueIgnored") // the sockets report the exceptions of tasks
final class Control implements HostControl {

    private final Sockets sockets;

    /** The tasks by their times. The event loop alone would not keep the order of tasks with the same time. */
    private final TreeMap<Long, List<Runnable>> tasks = new TreeMap<>();

    private boolean hasBegun;

    Control(Sockets sockets) {
        this.sockets = sockets;
    }

    /** Schedules the tasks that were added before the run. Called on the event loop. */
    void begin() {
        hasBegun = true;
        tasks.keySet().forEach(this::wakeAt);
        runUntil(0);
    }

    @Override
    public long nanos() {
        return sockets.nanos();
    }

    @Override
    public void at(long nanos, Runnable task) {
        tasks.computeIfAbsent(nanos, time -> new ArrayList<>()).add(task);
        if (hasBegun) {
            wakeAt(nanos);
        }
    }

    private void wakeAt(long nanos) {
        sockets.schedule(() -> runUntil(nanos), nanos - nanos());
    }

    private void runUntil(long nanos) {
        while (!tasks.isEmpty() && tasks.firstKey() <= nanos) {
            tasks.pollFirstEntry().getValue().forEach(task -> sockets.run(at -> task.run()));
        }
    }

    @Override
    public Contacts contacts() {
        return sockets.contacts.contacts();
    }
}
