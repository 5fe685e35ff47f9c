package dsim.node;

import static dsim.node.Hook.Place.RESULT;
import static dsim.node.Hook.Place.RETURN;

/**
 * Keeps the threads of the JDK's agent for debuggers out of the simulation. They begin and end without the baton whenever a debugger
 * attaches or leaves, and the run must not show that.
 */
public final class AgentThreads {

    private static boolean isDebugged;
    private static volatile int created;

    private AgentThreads() {}

    public static void start(boolean hasAgent) {
        isDebugged = hasAgent;
    }

    /** Whether the calling thread is one of them. */
    static boolean isCalling() {
        return isDebugged && isOfAgent(Thread.currentThread());
    }

    private static boolean isOfAgent(Thread thread) {
        return thread.getName().startsWith("JDWP ");
    }

    @Hook(
            at = RETURN,
            of = "java/lang/Thread.<init>(Ljava/lang/ThreadGroup;Ljava/lang/String;)",
            withThis = true,
            firstEdition = 4)
    @SuppressWarnings("NonAtomicVolatileUpdate") // the agent creates one thread at a time
    public static void afterCreating(Thread thread) {
        if (isOfAgent(thread)) {
            created++;
        }
    }

    /** Programs print the ids of their threads, and {@code ThreadLocalRandom} depends on them. */
    @Hook(at = RESULT, of = "java/lang/Thread$ThreadIdentifiers.next", in = "java/lang/Thread", firstEdition = 4)
    public static long withoutTheirIds(long id) {
        return id - created;
    }
}
