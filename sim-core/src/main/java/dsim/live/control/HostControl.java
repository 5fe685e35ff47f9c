package dsim.live.control;

/** Access to a live host between the steps of its nodes. While the host runs, call these methods only on its thread. */
public interface HostControl {

    /** The time since the run began. */
    long nanos();

    /** Runs a task on the host's thread at a time since the run began. Tasks with the same time run in the order of these calls. */
    void at(long nanos, Runnable task);

    Contacts contacts();
}
