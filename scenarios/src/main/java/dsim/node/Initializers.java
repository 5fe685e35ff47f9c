package dsim.node;

/**
 * Lets a thread wait for a class of the program that another one is initializing. The JVM would really block it, with the baton.
 * So a static initializer holds a monitor, which is the name of its class.
 */
public final class Initializers {

    private static int running;

    private Initializers() {}

    public static void enter(String className) {
        running++;
        Monitors.enter(className);
    }

    public static void exit() {
        running--;
        Scheduler.current.monitors.remove(Scheduler.current.monitors.size() - 1);
    }

    /** Called before an instruction that needs a class with a static initializer. */
    public static void await(String className) {
        if (running > 0) {
            Monitors.awaitFree(className, Scheduler.current);
        }
    }
}
