package dsim.node;

import static java.util.Objects.requireNonNull;

import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Finds the threads for which a thread waits. A wait with a timeout does not count, nor does one for something that any thread can give, such
 * as a notification or the permit of a semaphore.
 */
public final class Waits {

    /** A connection on which a thread reads the result of a remote call. */
    public interface RemoteCall {

        /** The thread that executes the call, if it belongs to this process. */
        @Nullable
        Thread server();
    }

    private static final String LOCKS = "java.util.concurrent.locks.";

    private Waits() {}

    /** Records the call whose result the current thread waits for, or with null that it has arrived. */
    public static void awaitResult(@Nullable RemoteCall call) {
        Scheduler.current.remoteCall = call;
    }

    /** Whether a task waits to enter a monitor or to take a lock, without a timeout. */
    static boolean isBlocked(Task task) {
        return task.condition != null
                && task.deadline == Scheduler.NEVER
                && (task.wanted != null || isLock(blocker(task)))
                && !task.isReady();
    }

    /** Whether an interrupt would end the wait of a task. */
    static boolean isInterruptible(Task task) {
        return isIn(task, "java.lang.Thread", "join") || isIn(task, LOCKS, "lockInterruptibly");
    }

    private static boolean isIn(Task task, String classPrefix, String method) {
        for (StackTraceElement frame : requireNonNull(task.thread).getStackTrace()) {
            if (frame.getClassName().startsWith(classPrefix)
                    && frame.getMethodName().equals(method)) {
                return true;
            }
        }
        return false;
    }

    /** The tasks that all have to go on before a task can. */
    static List<Task> awaitedBy(Task task) {
        List<Task> awaited = new ArrayList<>();
        if (task.condition != null && !task.isReady()) {
            Object monitor = task.wanted != null ? task.wanted : task.released;
            Thread next = awaitedThread(task);
            Object blocker = blocker(task);
            boolean awaitsReaders = next == null && isBlocked(task) && isReadWriteLock(blocker);
            for (Task other : Scheduler.TASKS) {
                if (other.thread == next
                        || (monitor != null && other.holds(monitor))
                        || (awaitsReaders && isReader(requireNonNull(other.thread), requireNonNull(blocker)))) {
                    awaited.add(other);
                }
            }
        }
        return awaited;
    }

    /** The owner of a lock, the thread that is first in its queue, the target of {@code join}, or the server of a remote call. */
    private static @Nullable Thread awaitedThread(Task task) {
        Object blocker = blocker(task);
        if (blocker instanceof AbstractQueuedSynchronizer.ConditionObject) {
            return owner(PrivateField.CONDITION_LOCK.get(blocker)); // it needs the lock again, also after a timeout
        } else if (blocker instanceof AbstractQueuedLongSynchronizer.ConditionObject) {
            return owner(PrivateField.LONG_CONDITION_LOCK.get(blocker));
        } else if (task.deadline != Scheduler.NEVER || task.wanted != null) {
            return null;
        } else if (blocker != null) {
            Thread owner = owner(blocker);
            return owner == null && isReadWriteLock(blocker) ? aheadOfReader(task, blocker) : owner;
        } else if (task.released instanceof Thread joined) {
            // a thread joins itself to wait for ever
            return joined != task.thread && isIn(task, "java.lang.Thread", "join") ? joined : null;
        }
        return task.remoteCall == null ? null : task.remoteCall.server();
    }

    /** A reader does not pass a writer that is first in the queue. */
    private static @Nullable Thread aheadOfReader(Task task, Object lock) {
        Collection<Thread> readers;
        Thread first;
        if (lock instanceof AbstractQueuedSynchronizer queue) {
            readers = queue.getSharedQueuedThreads();
            first = queue.getFirstQueuedThread();
        } else {
            readers = ((AbstractQueuedLongSynchronizer) lock).getSharedQueuedThreads();
            first = ((AbstractQueuedLongSynchronizer) lock).getFirstQueuedThread();
        }
        return readers.contains(task.thread) ? first : null;
    }

    private static @Nullable Object blocker(Task task) {
        return LockSupport.getBlocker(requireNonNull(task.thread));
    }

    private static boolean isLock(@Nullable Object blocker) {
        return blocker != null && blocker.getClass().getName().startsWith(LOCKS + "Reentrant");
    }

    private static boolean isReadWriteLock(@Nullable Object blocker) {
        return blocker != null && blocker.getClass().getName().startsWith(LOCKS + "ReentrantReadWriteLock");
    }

    private static @Nullable Thread owner(Object lock) {
        return isLock(lock) ? (Thread) PrivateField.LOCK_OWNER.get(lock) : null;
    }

    /** The lock knows its first reader. Each other reader has a thread-local counter while it reads. */
    @SuppressWarnings("ReferenceEquality") // the JDK looks up a thread-local variable by identity
    private static boolean isReader(Thread thread, Object lock) {
        Object locals = PrivateField.THREAD_LOCALS.get(thread);
        Object counter = PrivateField.READ_COUNTERS.get(lock);
        if (locals != null) {
            for (Object entry : (Object[]) PrivateField.LOCALS_TABLE.get(locals)) {
                if (entry instanceof Reference<?> key && key.get() == counter) {
                    return true;
                }
            }
        }
        return PrivateField.FIRST_READER.get(lock) == thread;
    }
}
