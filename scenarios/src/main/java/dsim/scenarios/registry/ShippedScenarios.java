package dsim.scenarios.registry;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/// The scenario files (`*.yaml`) in the packages of the algorithms, in class directories and jars.
public final class ShippedScenarios implements ResourceLoader {

    private static final String SUFFIX = ".yaml";

    private final ImmutableList<Class<?>> providers;

    /// The paths of the scenario files in each jar that has been scanned. Many providers share one jar.
    private final Map<Path, List<String>> pathsInJars = new HashMap<>();

    ShippedScenarios(ImmutableList<Class<?>> providers) {
        this.providers = providers;
    }

    @Override
    public byte[] read(String file) throws IOException {
        try (InputStream found = open(file).orElseThrow(() -> new FileNotFoundException(file))) {
            return found.readAllBytes();
        }
    }

    private Optional<InputStream> open(String file) {
        return providers.stream()
                .map(provider -> provider.getResourceAsStream(file))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /// Whether a scenario exists.
    public boolean has(String name) {
        if (name.indexOf('/') >= 0) {
            return false;
        }
        try (InputStream found = open(name + SUFFIX).orElseGet(InputStream::nullInputStream)) {
            return found.read() >= 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The names of the scenarios that come with the algorithms of users, and not with dsim.
    public ImmutableList<String> namesOfUsers() {
        return names(providers.stream().filter(provider -> !provider.getName().startsWith("dsim.algorithms.")));
    }

    /// The names of all scenarios, by directory in alphabetical order.
    public ImmutableList<String> names() {
        return names(providers.stream());
    }

    private ImmutableList<String> names(Stream<Class<?>> owners) {
        return owners.flatMap(provider -> files(provider).stream().sorted())
                .filter(file -> file.endsWith(SUFFIX))
                .map(file -> file.substring(0, file.length() - SUFFIX.length()))
                .distinct()
                .collect(ImmutableList.toImmutableList());
    }

    private List<String> files(Class<?> provider) {
        String folder = provider.getPackageName().replace('.', '/') + "/";
        try {
            Path source = Path.of(
                    provider.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(source)) {
                try (Stream<Path> files = Files.list(source.resolve(folder))) {
                    return files.map(file -> file.getFileName().toString()).toList();
                }
            }
            return pathsIn(source).stream()
                    .filter(name -> name.startsWith(folder) && name.indexOf('/', folder.length()) < 0)
                    .map(name -> name.substring(folder.length()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    private synchronized List<String> pathsIn(Path jarFile) throws IOException {
        List<String> paths = pathsInJars.get(jarFile);
        if (paths == null) {
            try (JarFile jar = new JarFile(jarFile.toFile())) {
                paths = jar.stream()
                        .map(JarEntry::getName)
                        .filter(name -> name.endsWith(SUFFIX))
                        .toList();
            }
            pathsInJars.put(jarFile, paths);
        }
        return paths;
    }
}
