package dsim.scenarios.run.cluster;

import com.google.common.primitives.Primitives;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// An Apache Spark cluster. Each task is a job of its own, so that new ones can depend on the results of others.
///
/// Spark is called by reflection: dsim is built and shipped without it, and uses the version that the user has.
public final class SparkCluster implements Cluster {

    private final ClassLoader spark;
    private final String master;

    /// The `JavaSparkContext`.
    private final Object context;

    /// A Spark `Function` that does a task.
    private final Object function;

    private volatile boolean isClosed;

    /// The body of [#function], which travels to the executors.
    private record TaskCall() implements InvocationHandler, Serializable {

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws ReflectiveOperationException {
            return method.getName().equals("call")
                    ? ((Task) arguments[0])
                            .call(name -> fetched(method.getDeclaringClass().getClassLoader(), name))
                    : method.invoke(this, arguments);
        }

        private static Path fetched(ClassLoader spark, String name) {
            try {
                return Path.of((String) spark.loadClass("org.apache.spark.SparkFiles")
                        .getMethod("get", String.class)
                        .invoke(null, name));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Spark does not find " + name, e);
            }
        }
    }

    /// Connects to a cluster. System properties `spark.*` add to the configuration.
    ///
    /// @param spark loads the classes of Spark
    /// @param master such as `spark://127.0.0.1:7077`
    /// @param defaults the settings that no system property has
    /// @param jars what the tasks need
    /// @throws ClusterException if the master does not accept this program
    /// @throws ReflectiveOperationException if there is no Spark, or it cannot start with these settings
    public SparkCluster(ClassLoader spark, String master, Map<String, String> defaults, List<String> jars)
            throws ReflectiveOperationException {
        this.spark = spark;
        this.master = master;
        Object settings = type("SparkConf").getConstructor().newInstance();
        for (Map.Entry<String, String> setting : defaults.entrySet()) {
            call(settings, "setIfMissing", setting.getKey(), setting.getValue());
        }
        call(settings, "setMaster", master);
        call(settings, "set", "spark.jars", String.join(",", jars) + "," + call(settings, "get", "spark.jars", ""));
        call(settings, "setIfMissing", "spark.app.name", "dsim");
        call(settings, "setIfMissing", "spark.ui.enabled", "false");
        // dsim's versions of libraries that Spark has, too
        call(settings, "set", "spark.executor.userClassPathFirst", "true");
        function = Proxy.newProxyInstance(spark, new Class<?>[] {type("api.java.function.Function")}, new TaskCall());
        try {
            context = type("api.java.JavaSparkContext")
                    .getConstructor(settings.getClass())
                    .newInstance(settings);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException) {
                throw refused(e);
            }
            throw e;
        }
    }

    private ClusterException refused(InvocationTargetException cause) throws ReflectiveOperationException {
        Object version = call(type("package$").getField("MODULE$").get(null), "SPARK_VERSION");
        return new ClusterException(
                master
                        + " does not accept this program: a setting may be wrong, or it is of another version than"
                        + " Spark "
                        + version + ", or no master; SPARK_HOME selects the version. Spark says: " + firstLine(cause),
                cause);
    }

    @Override
    public int processors() {
        try {
            Object core = call(context, "sc");
            if (isClosed || (Boolean) call(core, "isStopped")) {
                return 0;
            }
            Object[] executors = (Object[]) call(call(core, "statusTracker"), "getExecutorInfos");
            boolean hasExecutor = executors.length > 1; // the first one is this process
            return hasExecutor || (Boolean) call(context, "isLocal")
                    ? (Integer) call(context, "defaultParallelism")
                    : 0;
        } catch (ReflectiveOperationException e) {
            throw stopped(e);
        }
    }

    @Override
    public void send(Path file) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(spark); // Hadoop finds its file systems with it
        try {
            call(context, "addFile", file.toUri().toString());
        } catch (ReflectiveOperationException e) {
            throw stopped(e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public byte[] execute(Task task) {
        try {
            Object tasks = call(context, "parallelize", List.of(task), 1);
            List<?> results = (List<?>) call(call(tasks, "map", function), "collect");
            return (byte[]) results.getFirst();
        } catch (ReflectiveOperationException e) {
            throw stopped(e);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            context.getClass().getMethod("close").invoke(context);
        } catch (ReflectiveOperationException e) {
            throw stopped(e);
        }
    }

    private ClusterException stopped(ReflectiveOperationException cause) {
        return new ClusterException(master + " stopped: " + firstLine(cause), cause);
    }

    private static String firstLine(ReflectiveOperationException e) {
        Throwable thrown = Objects.requireNonNullElse(e.getCause(), e);
        return String.valueOf(thrown.getMessage()).lines().findFirst().orElse("");
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return spark.loadClass("org.apache.spark." + name);
    }

    /// Calls the public method of that name which takes the arguments.
    private static Object call(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        return Arrays.stream(target.getClass().getMethods())
                .filter(method -> method.getName().equals(name) && takes(method, arguments))
                .findFirst()
                .orElseThrow(() -> new NoSuchMethodException(target.getClass().getName() + "." + name))
                .invoke(target, arguments);
    }

    private static boolean takes(Method method, Object[] arguments) {
        Class<?>[] types = method.getParameterTypes();
        return types.length == arguments.length
                && IntStream.range(0, types.length)
                        .allMatch(i -> Primitives.wrap(types[i]).isInstance(arguments[i]));
    }
}
