package dsim.node;

import static dsim.node.Hook.Place.ENTRY;

import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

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

    /** Whether the current thread runs the static initializer of a class. */
    public static boolean isRunning(Class<?> type) {
        return running > 0 && Scheduler.current.holds(monitorOf(type.getName()));
    }

    private static String monitorOf(String className) {
        return (className.replace('.', '/') + ".<clinit>").intern();
    }

    @Hook(at = ENTRY, of = "java/lang/Class.forName(Ljava/lang/String;)", firstEdition = 4)
    public static void beforeLoading(String name) {
        if (running > 0) {
            await(monitorOf(name));
        }
    }

    @Hook(
            at = ENTRY,
            of = {"java/lang/reflect/Constructor.newInstanceWithCaller", "java/lang/reflect/Method.invoke"},
            withThis = true,
            firstEdition = 4)
    public static void beforeReflecting(Member member) {
        if (running > 0 && (member instanceof Constructor || Modifier.isStatic(member.getModifiers()))) {
            beforeInitializing(member.getDeclaringClass());
        }
    }

    @Hook(at = ENTRY, of = "jdk/internal/misc/Unsafe.ensureClassInitialized", firstEdition = 4)
    public static void beforeInitializing(@Nullable Class<?> type) {
        for (Class<?> each = type; running > 0 && each != null; each = each.getSuperclass()) {
            beforeLoading(each.getName());
        }
    }
}
