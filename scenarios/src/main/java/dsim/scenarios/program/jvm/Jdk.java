package dsim.scenarios.program.jvm;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dsim.scenarios.program.jvm.rewrite.JdkRewriter;
import dsim.scenarios.program.jvm.rewrite.RuntimeClasses;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The JDK on which dsim runs, prepared for nodes. */
final class Jdk {

    private static final Path HOME = Path.of(System.getProperty("java.home"));

    /** The modules that a program sees. The others are tools, or ways to the real machine that nothing guards. */
    private static final ImmutableList<String> WANTED = ImmutableList.of(
            "java.base",
            "java.compiler",
            "java.datatransfer",
            "java.desktop",
            "java.logging",
            "java.management",
            "java.management.rmi",
            "java.naming",
            "java.net.http",
            "java.prefs",
            "java.rmi",
            "java.scripting",
            "java.security.jgss",
            "java.security.sasl",
            "java.sql",
            "java.transaction.xa",
            "java.xml",
            "jdk.charsets",
            "jdk.crypto.ec",
            "jdk.httpserver",
            "jdk.localedata",
            "jdk.management",
            "jdk.naming.rmi",
            "jdk.net",
            "jdk.random",
            "jdk.sctp",
            "jdk.unsupported",
            "jdk.zipfs");

    static final ImmutableList<String> MODULES = WANTED.stream()
            .filter(name -> ModuleFinder.ofSystem().find(name).isPresent())
            .collect(toImmutableList());

    /** They come before the options of the program, which may change them. */
    private static final ImmutableList<String> DEFAULTS = ImmutableList.of(
            "-Xmx512m",
            "-Duser.timezone=UTC",
            "-Duser.language=en",
            "-Duser.country=US",
            "-Dfile.encoding=UTF-8",
            // Netty would load a native library if it can
            "-Dio.netty.transport.noNative=true",
            "-Dio.grpc.netty.shaded.io.netty.transport.noNative=true");

    private static final ImmutableList<String> FIXED = ImmutableList.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:+UnlockDiagnosticVMOptions",
            // the same in each run: identity hashes are a counter, virtual threads are ordinary ones, and exceptions
            // keep their stack
            "-XX:hashCode=3",
            "-XX:-VMContinuations",
            "-XX:-OmitStackTraceInFastThrow",
            "-XX:ActiveProcessorCount=4",
            "-XX:+DisableExplicitGC",
            // the JVM expects some of the rewritten methods to be synchronized
            "-XX:-CheckIntrinsics",
            // a small process that starts fast, and leaves no files
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=1",
            "-XX:+UseSerialGC",
            "-Xms8m",
            "-Xshare:off",
            "-XX:-UsePerfData",
            "-XX:+DisableAttachMechanism",
            "-XX:+ErrorFileToStderr",
            "-XX:-CreateCoredumpOnCrash",
            "-Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.PollSelectorProvider",
            "-Djava.net.preferIPv4Stack=true",
            "-Djava.net.useSystemProxies=false",
            "-Djava.awt.headless=true");

    private final String fingerprint;
    private final Path patches;
    private final ImmutableSet<String> packages = RuntimeClasses.packages();

    /**
     * Rewrites the JDK, unless the cache has it.
     *
     * @throws ProgramException if the runtime does not fit it
     */
    Jdk(Cache cache) throws IOException {
        String identity = String.join(
                " ",
                HOME.toString(),
                Runtime.version().toString(),
                String.valueOf(HOME.resolve("lib/modules").toFile().length()),
                RuntimeClasses.fingerprint());
        this.fingerprint =
                Hashing.sha256().hashString(identity, UTF_8).toString().substring(0, 16);
        this.patches = cache.get("jdk-" + version() + "-" + fingerprint, Jdk::rewrite);
    }

    /** Such as {@code 17.0.15}. */
    static String version() {
        return System.getProperty("java.version");
    }

    /** Changes with the JDK and with dsim's runtime. */
    String fingerprint() {
        return fingerprint;
    }

    private static void rewrite(Path directory) throws IOException {
        System.err.println("Preparing JDK " + version() + " for Java programs; this takes some seconds, once.");
        List<String> missing;
        try {
            missing = System.getProperty("java.vm.name").contains("OpenJ9")
                    ? ImmutableList.of("the HotSpot JVM")
                    : JdkRewriter.rewrite(MODULES, directory);
        } catch (IllegalArgumentException e) {
            missing = ImmutableList.of("a known format of class files");
        }
        if (!missing.isEmpty()) {
            throw new ProgramException("Java programs cannot be simulated with JDK " + version() + " in " + HOME
                    + ": it lacks " + String.join(", ", missing) + ". Set JAVA_HOME to a JDK 17, 21 or 25");
        }
    }

    /** The command that starts the JVM of a node, up to its class path. */
    List<String> command(List<String> programOptions) {
        List<String> words = Lists.newArrayList(HOME.resolve("bin/java").toString());
        words.addAll(DEFAULTS);
        words.addAll(programOptions);
        words.addAll(FIXED);
        words.add("--limit-modules=" + String.join(",", MODULES));
        List<String> readers = Lists.newArrayList("ALL-UNNAMED");
        for (String module : MODULES) {
            Path jar = JdkRewriter.jarOf(module, patches);
            if (Files.exists(jar)) {
                words.add("--patch-module=" + module + "=" + jar);
                readers.add(module);
            }
        }
        readers.remove("java.base");
        for (String name : packages) {
            words.add("--add-exports=java.base/" + name + "=" + String.join(",", readers));
        }
        return words;
    }
}
