package dsim.node.start;

import dsim.node.Channel;
import dsim.node.Scheduler;
import dsim.node.Unsafe;
import java.io.File;

/**
 * Ends a process that hangs when dsim is killed, which it notices by the removal of its disk. This is the only thread that runs
 * without the baton, so it calls nothing that has a monitor until then.
 */
final class Watchdog extends Thread {

    private static final long INTERVAL_NANOS = 2_000_000_000;

    private final File disk;

    Watchdog(ThreadGroup system, String disk) {
        super(system, "dsim watchdog");
        this.disk = new File(disk);
        setDaemon(true);
    }

    @Override
    public void run() {
        boolean isWanted = disk.exists(); // loads its classes while the parent waits
        Scheduler.arrive();
        while (isWanted) {
            Unsafe.getUnsafe().park(false, INTERVAL_NANOS);
            isWanted = disk.exists();
        }
        throw Channel.abandon();
    }
}
