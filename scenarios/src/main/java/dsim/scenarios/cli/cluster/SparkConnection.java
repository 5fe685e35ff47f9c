package dsim.scenarios.cli.cluster;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.reports.table.SavedText;
import dsim.scenarios.cli.console.AlgorithmJars;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Endpoint;
import dsim.scenarios.run.cluster.Cluster;
import dsim.scenarios.run.cluster.ClusterException;
import dsim.scenarios.run.cluster.SparkCluster;
import dsim.scenarios.workspace.CodeFingerprint;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects to an Apache Spark cluster. Spark is not part of the program: its jars are loaded from a directory.
public final class SparkConnection {

    private static final String SCHEME = "spark://";
    private static final String HOME = "SPARK_HOME";
    private static final String LOG_SETTINGS = "log4j2.properties";
    private static final int TIMEOUT_MILLIS = 5000;

    private final Console console;
    private final String url;

    /// The masters of a standalone cluster; none for other kinds of URL, which only Spark understands.
    private final ImmutableList<Address> masters;

    /// Checks the URL of a master.
    ///
    /// @throws UsageException if it is invalid
    public SparkConnection(Console console, String url) {
        this.console = console;
        this.url = url;
        try {
            if (url.startsWith("http") || url.matches("[^/]*:[0-9]+")) {
                throw new IllegalArgumentException("expected a Spark master");
            }
            this.masters = url.startsWith(SCHEME)
                    ? Splitter.on(',')
                            .splitToStream(url.substring(SCHEME.length()))
                            .map(Address::parse)
                            .collect(ImmutableList.toImmutableList())
                    : ImmutableList.of();
        } catch (IllegalArgumentException e) {
            throw new UsageException("--on " + url + ": " + e.getMessage() + ", such as " + SCHEME + "127.0.0.1:7077");
        }
    }

    /// Connects to the master.
    ///
    /// @throws UsageException if there is no Spark on this machine
    /// @throws ClusterException if the master does not answer
    public Cluster open() {
        ImmutableList<Path> own = jars();
        ImmutableList<Path> spark = spark(own.getFirst().resolveSibling("spark/jars"));
        Map<String, String> settings = settings();
        if (!masters.isEmpty()) {
            Endpoint.ownHostTowards(reach()).ifPresent(host -> settings.putIfAbsent("spark.driver.host", host));
        }
        ClassLoader loader = loader(ImmutableList.copyOf(Iterables.concat(spark, hadoopConfiguration())));
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader); // Spark loads its parts with it
        try {
            return new SparkCluster(
                    loader, url, settings, own.stream().map(Path::toString).toList());
        } catch (ReflectiveOperationException | LinkageError e) {
            throw cannotStart(spark, String.valueOf(Objects.requireNonNullElse(e.getCause(), e)));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static UsageException cannotStart(ImmutableList<Path> spark, String reason) {
        return new UsageException("Spark cannot start: " + reason + ". Check --on and the settings; " + HOME
                + " selects another Spark than that in " + spark.getFirst().getParent());
    }

    /// The jars that the executors need: first dsim's jar, then the jars of `--algorithms`.
    private ImmutableList<Path> jars() {
        ImmutableList<Path> jars = Stream.concat(
                        CodeFingerprint.homes(console.algorithms()).stream(),
                        AlgorithmJars.in(console.call().options().toArray(String[]::new)).paths().stream()
                                .map(path -> console.directory().resolve(path)))
                .map(path -> path.toAbsolutePath().normalize())
                .distinct()
                .collect(ImmutableList.toImmutableList());
        jars.stream().filter(Files::isDirectory).findFirst().ifPresent(folder -> {
            throw new UsageException("--on sends jars to the cluster, and " + folder + " is a directory");
        });
        return jars;
    }

    private ImmutableList<Path> spark(Path beside) {
        String home = Strings.nullToEmpty(console.environment().get(HOME));
        Path directory = home.isEmpty() ? beside : Path.of(home, "jars");
        try (Stream<Path> files = Files.list(directory)) {
            ImmutableList<Path> jars = files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .collect(ImmutableList.toImmutableList());
            if (jars.stream().anyMatch(jar -> jar.getFileName().toString().startsWith("spark-core"))) {
                return jars;
            }
        } catch (IOException _) {
            // reported like a directory without Spark
        }
        throw new UsageException(
                home.isEmpty()
                        ? "--on needs Apache Spark, which is not part of dsim: install the version that the cluster"
                                + " runs, and set " + HOME + " to its directory"
                        : "there is no Spark in " + directory + ": set " + HOME
                                + " to the directory whose folder 'jars' has spark-core");
    }

    /// The user's `spark-defaults.conf`, found as `spark-submit` finds it.
    private Map<String, String> settings() {
        Optional<Path> file = directory("SPARK_CONF_DIR")
                .or(() -> directory(HOME).map(home -> home.resolve("conf")))
                .map(folder -> folder.resolve("spark-defaults.conf"))
                .filter(Files::exists);
        Properties settings = new Properties();
        if (file.isPresent()) {
            try {
                settings.load(new StringReader(SavedText.decode(Files.readAllBytes(file.get()))));
            } catch (IOException | IllegalArgumentException e) {
                throw new UsageException("'" + file.get() + "' cannot be read: " + e.getMessage());
            }
        }
        return new TreeMap<>(Maps.transformValues(Maps.fromProperties(settings), String::strip));
    }

    /// YARN reads its addresses from the class path.
    private List<Path> hadoopConfiguration() {
        return Stream.of("HADOOP_CONF_DIR", "YARN_CONF_DIR")
                .flatMap(variable -> directory(variable).stream())
                .toList();
    }

    private Optional<Path> directory(String variable) {
        return Optional.ofNullable(Strings.emptyToNull(console.environment().get(variable)))
                .map(console.directory()::resolve);
    }

    /// The first master that accepts a connection. Spark itself would try for a minute.
    private Address reach() {
        for (int i = 0; ; i++) {
            Address master = masters.get(i);
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(master.host(), master.port()), TIMEOUT_MILLIS);
                return master;
            } catch (IOException e) {
                if (i == masters.size() - 1) {
                    throw new ClusterException("there is no Spark master at " + url + ": " + e.getMessage(), e);
                }
            }
        }
    }

    /// Loads Spark with its own versions of the libraries that dsim uses, too.
    private static ClassLoader loader(ImmutableList<Path> jars) {
        ClassLoader program = SparkConnection.class.getClassLoader();
        return new URLClassLoader(
                jars.stream().map(SparkConnection::url).toArray(URL[]::new),
                new ClassLoader(ClassLoader.getPlatformClassLoader()) {
                    @Override
                    protected Class<?> findClass(String name) throws ClassNotFoundException {
                        if (name.startsWith("dsim.")) {
                            return program.loadClass(name);
                        }
                        throw new ClassNotFoundException(name);
                    }

                    @Override
                    protected @Nullable URL findResource(String name) {
                        return name.equals(LOG_SETTINGS) ? SparkCluster.class.getResource(name) : null;
                    }
                });
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new AssertionError(e);
        }
    }
}
