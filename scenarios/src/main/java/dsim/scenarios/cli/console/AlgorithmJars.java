package dsim.scenarios.cli.console;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.algorithm.AlgorithmProvider;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.workspace.Invocation;
import dsim.scenarios.workspace.UsageException;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

/// The option `--algorithms`, which any command accepts: jars and class folders with further algorithms.
///
/// @param paths the paths as given
/// @param arguments the command line without the option
public record AlgorithmJars(ImmutableList<String> paths, ImmutableList<String> arguments) {

    public static final String OPTION = "--algorithms";

    private static final String SERVICE = "META-INF/services/" + AlgorithmProvider.class.getName();

    /// Finds the option in a command line.
    public static AlgorithmJars in(String... arguments) {
        ImmutableList.Builder<String> paths = ImmutableList.builder();
        ImmutableList.Builder<String> others = ImmutableList.builder();
        for (int i = 0; i < arguments.length; i++) {
            String argument = arguments[i];
            if (argument.startsWith(OPTION + "=")) {
                paths.addAll(split(argument.substring(OPTION.length() + 1)));
            } else if (argument.equals(OPTION)) {
                i++;
                paths.addAll(split(i < arguments.length ? arguments[i] : ""));
            } else {
                others.add(argument);
            }
        }
        return new AlgorithmJars(paths.build(), others.build());
    }

    private static Iterable<String> split(String paths) {
        if (paths.isEmpty()) {
            throw new UsageException(OPTION + " needs a jar, as in " + OPTION + " my.jar");
        }
        return Splitter.on(File.pathSeparatorChar).omitEmptyStrings().split(paths);
    }

    /// The algorithms of the jars, and those on the class path.
    ///
    /// @param directory that the paths are relative to
    AlgorithmRegistry load(Path directory) {
        URL[] urls = paths.stream().map(path -> url(path, directory)).toArray(URL[]::new);
        URLClassLoader loader =
                new URLClassLoader(urls, AlgorithmJars.class.getClassLoader()); // open until the process ends
        loader.setDefaultAssertionStatus(true); // as in a test; Java's option -da:PACKAGE... takes precedence
        if (loader.findResource(SERVICE) == null) {
            throw new UsageException(
                    String.join(" and ", paths) + " declares no algorithms: " + SERVICE + " is missing");
        }
        return AlgorithmRegistry.load(loader);
    }

    private static URL url(String name, Path directory) {
        Path path = directory.resolve(name).toAbsolutePath().normalize();
        if (!Files.exists(path)) {
            throw new UsageException("the jar '" + name + "' does not exist"
                    + (name.endsWith(".jar")
                            ? ""
                            : ". " + OPTION + " loads your own algorithms from a jar, as in " + OPTION
                                    + " my.jar. It does not choose among algorithms"));
        } else if (!Files.isDirectory(path)) {
            try (JarFile jar = new JarFile(path.toFile())) {
                jar.getManifest();
            } catch (IOException e) {
                throw new UsageException("'" + name + "' is not a readable jar: " + e.getMessage());
            }
        }
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new AssertionError(e);
        }
    }

    /// The invocation of the program with the same option.
    Invocation in(Invocation call) {
        String all = String.join(File.pathSeparator, paths);
        return new Invocation(call.program(), call.isMaven(), ImmutableList.of(OPTION, all));
    }
}
