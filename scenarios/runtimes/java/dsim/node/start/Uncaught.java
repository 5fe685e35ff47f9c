package dsim.node.start;

import static dsim.node.Hook.Place.ENTRY;

import dsim.node.Behaviour;
import dsim.node.Edition;
import dsim.node.Hook;
import dsim.node.Memory;
import dsim.node.Refusals;
import dsim.node.Reports;
import dsim.node.Scheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Separates the exceptions of the program from those that a limit of the simulator causes, which end the run. */
public final class Uncaught {

    private static final int CAUSES_MAX = 12;

    /** The packages of the JDK that programs do not see, such as {@code com.sun.jdi=jdk.jdi}. */
    private static List<String> hiddenPackages = new ArrayList<>();

    private Uncaught() {}

    static void start(List<String> hidden) {
        hiddenPackages = hidden;
        Thread.setDefaultUncaughtExceptionHandler(Uncaught::report);
    }

    private static void report(Thread thread, Throwable error) {
        Throwable cause = error;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++, cause = cause.getCause()) {
            String limit = limitBehind(cause);
            if (limit != null) {
                throw Reports.unsupported(limit, cause.getStackTrace());
            }
        }
        if (!error.getClass().getName().equals("java.lang.ThreadDeath")
                || Edition.has(Behaviour.REPORTED_THREAD_DEATH)) {
            Reports.exception(Memory.withPlace(error));
        }
    }

    private static @Nullable String limitBehind(Throwable error) {
        if (error instanceof UnsatisfiedLinkError) {
            return refused(error, Refusals.NOT_LOADED, "the native library ");
        } else if (error.getClass() == IOException.class) {
            return refused(error, Refusals.NOT_STARTED, "starting the process ");
        }
        return error instanceof ClassNotFoundException ? hiddenModule(String.valueOf(error.getMessage())) : null;
    }

    /** Names the library or command that follows the prefix in the error's message; null for any other message. */
    private static @Nullable String refused(Throwable error, String prefix, String kind) {
        String message = String.valueOf(error.getMessage());
        return message.startsWith(prefix) ? kind + message.substring(prefix.length()) : null;
    }

    private static @Nullable String hiddenModule(String className) {
        String prefix = className.substring(0, Math.max(0, className.lastIndexOf('.'))) + "=";
        for (String entry : hiddenPackages) {
            if (entry.startsWith(prefix)) {
                return "the module " + entry.substring(prefix.length());
            }
        }
        return null;
    }

    /** A library may catch the error, and fail in another way. */
    @Hook(at = ENTRY, of = "java/lang/ClassNotFoundException.<init>(Ljava/lang/String;)", firstEdition = 4)
    public static void onMissingClass(@Nullable String name) {
        String module = name != null && Scheduler.hasBaton() ? hiddenModule(name) : null;
        if (module != null) {
            Reports.warn(module, name + " is not found, since the simulator lacks " + module);
        }
    }
}
