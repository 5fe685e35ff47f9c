package dsim.node.start;

import dsim.node.Scheduler;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;

/** The thread that calls {@code main}. It has a group of its own, so that the program counts only its threads. */
final class MainThread extends Thread {

    /** The word that, in the place of a main class, starts the registry of RMI. Its argument is a port. */
    private static final String REGISTRY = "rmiregistry";

    private final String className;
    private final List<String> arguments;
    private int status;

    MainThread(ThreadGroup system, String className, List<String> arguments) {
        super(new ThreadGroup(system, "main"), "main");
        this.className = className;
        this.arguments = arguments;
    }

    /** The status of a JVM that ends because its threads have. */
    int status() {
        return status;
    }

    @Override
    public void run() {
        Scheduler.onRun();
        try {
            if (className.equals(REGISTRY)) {
                serveRegistry();
            } else {
                callMain(ClassLoader.getSystemClassLoader().loadClass(className));
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            status = 1;
            getUncaughtExceptionHandler()
                    .uncaughtException(this, e instanceof InvocationTargetException ? e.getCause() : e);
        }
    }

    private void serveRegistry() throws ReflectiveOperationException {
        Class.forName("java.rmi.registry.LocateRegistry")
                .getMethod("createRegistry", int.class)
                .invoke(null, arguments.isEmpty() ? 1099 : Integer.parseInt(arguments.get(0)));
        Scheduler.await(() -> false, Scheduler.NEVER);
    }

    /** The method {@code main} may lack its parameter, and belong to an instance. */
    private void callMain(Class<?> type) throws ReflectiveOperationException {
        Method main = findMain(type, String[].class)
                .or(() -> findMain(type))
                .orElseThrow(() -> new NoSuchMethodException(className + ".main"));
        main.setAccessible(true);
        Object instance = null;
        if (!Modifier.isStatic(main.getModifiers())) {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            instance = constructor.newInstance();
        }
        main.invoke(
                instance,
                main.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments.toArray(new String[0])});
    }

    private static Optional<Method> findMain(Class<?> type, Class<?>... parameters) {
        try {
            return Optional.of(type.getDeclaredMethod("main", parameters));
        } catch (NoSuchMethodException e) {
            return type.getSuperclass() == null ? Optional.empty() : findMain(type.getSuperclass(), parameters);
        }
    }
}
