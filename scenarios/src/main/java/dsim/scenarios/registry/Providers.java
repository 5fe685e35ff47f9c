package dsim.scenarios.registry;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.io.Resources;
import dsim.algorithm.ActionDefinition;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.MetricDefinition;
import dsim.scenarios.model.RunMetrics;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Finds the descriptions of algorithms on a class path. A provider is created when one of its algorithms is needed.
record Providers(ImmutableList<ServiceLoader.Provider<AlgorithmProvider>> found) {

    private static final String SERVICE = "META-INF/services/" + AlgorithmProvider.class.getName();

    static final Providers NONE = new Providers(ImmutableList.of());

    /// The providers that a class loader finds.
    ///
    /// @throws AlgorithmLoadingException if one of them cannot be loaded
    static Providers of(ClassLoader loader) {
        try {
            Providers providers = new Providers(ServiceLoader.load(AlgorithmProvider.class, loader).stream()
                    .collect(ImmutableList.toImmutableList()));
            for (Class<?> type : providers.types()) {
                requireOne(type, loader);
            }
            return providers;
        } catch (ServiceConfigurationError | LinkageError e) {
            String error = String.valueOf(e.getMessage());
            throw new AlgorithmLoadingException(
                    "an algorithm cannot be loaded: " + error
                            + serviceFile(loader, error)
                                    .map(file -> " (named in " + file + ")")
                                    .orElse(""),
                    e);
        }
    }

    /// The service file that names the class of an error.
    private static Optional<String> serviceFile(ClassLoader loader, String error) {
        try {
            for (URL file : Collections.list(loader.getResources(SERVICE))) {
                boolean isNamed = Resources.readLines(file, StandardCharsets.UTF_8).stream()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .anyMatch(name ->
                                !name.isEmpty() && (error.contains(name) || error.contains(name.replace('.', '/'))));
                if (isNamed) {
                    String path = file.getPath().replaceFirst("^file:", "");
                    int entry = path.indexOf("!/");
                    return Optional.of(entry < 0 ? path : SERVICE + " in " + path.substring(0, entry));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Checks that a class exists only once. Of two versions of a jar, the second would be ignored.
    private static void requireOne(Class<?> type, ClassLoader loader) {
        try {
            ImmutableList<URL> files =
                    Collections.list(loader.getResources(type.getName().replace('.', '/') + ".class")).stream()
                            .distinct()
                            .collect(ImmutableList.toImmutableList());
            if (files.size() > 1) {
                throw new AlgorithmLoadingException("the class " + type.getName() + " is in both " + files.get(0)
                        + " and " + files.get(1) + ": leave one of them out");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ImmutableList<Class<?>> types() {
        return found.stream().<Class<?>>map(ServiceLoader.Provider::type).collect(ImmutableList.toImmutableList());
    }

    /// The providers that implement an interface.
    ///
    /// @throws AlgorithmLoadingException if one of them cannot be created
    <T> ImmutableList<T> implementing(Class<T> type) {
        return found.stream()
                .filter(provider -> type.isAssignableFrom(provider.type()))
                .map(provider -> type.cast(created(provider)))
                .collect(ImmutableList.toImmutableList());
    }

    private static AlgorithmProvider created(ServiceLoader.Provider<AlgorithmProvider> provider) {
        try {
            return provider.get();
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new AlgorithmLoadingException(nameWithJar(provider.type()) + " cannot be used: " + e, e);
        }
    }

    /// The algorithms by name.
    ///
    /// @throws AlgorithmLoadingException if two have the same name
    ImmutableMap<String, Supplier<AlgorithmDefinition<?, ?, ?>>> algorithms() {
        Map<String, Class<?>> owners = new LinkedHashMap<>();
        ImmutableMap.Builder<String, Supplier<AlgorithmDefinition<?, ?, ?>>> byName = ImmutableMap.builder();
        for (ServiceLoader.Provider<AlgorithmProvider> provider : found) {
            Supplier<ImmutableList<Algorithm<?, ?, ?>>> all = Suppliers.memoize(() -> described(provider));
            for (String name : names(provider.type())) {
                Class<?> other = owners.putIfAbsent(name, provider.type());
                if (other != null) {
                    throw new AlgorithmLoadingException("two algorithms have the name '" + name + "': "
                            + nameWithJar(other) + " and " + nameWithJar(provider.type()));
                }
                byName.put(name, Suppliers.memoize(() -> checked(name, all.get(), provider.type())));
            }
        }
        return byName.buildOrThrow();
    }

    private static ImmutableList<Algorithm<?, ?, ?>> described(ServiceLoader.Provider<AlgorithmProvider> provider) {
        try {
            return created(provider).algorithms();
        } catch (LinkageError | IllegalArgumentException e) {
            throw new AlgorithmLoadingException(nameWithJar(provider.type()) + " cannot be used: " + e, e);
        }
    }

    /// The algorithm with a name, after validation of its description.
    private static AlgorithmDefinition<?, ?, ?> checked(
            String name, ImmutableList<Algorithm<?, ?, ?>> described, Class<?> provider) {
        AlgorithmDefinition<?, ?, ?> algorithm = Scope.find(described, Algorithm::name, name)
                .map(AlgorithmDefinition::of)
                .orElseThrow(() -> new AlgorithmLoadingException(nameWithJar(provider) + " is annotated with the name '"
                        + name + "', but describes " + described));
        try {
            ConfigSchema.of(algorithm.config());
            algorithm.actions().forEach(action -> ConfigSchema.of(action.arguments()));
            requireUnique("check", algorithm.checks(), CheckDefinition::name);
            requireUnique("metric", Iterables.concat(RunMetrics.ALL, algorithm.metrics()), MetricDefinition::name);
            requireUnique("action", algorithm.actions(), ActionDefinition::name);
            return algorithm;
        } catch (IllegalArgumentException e) {
            throw new AlgorithmLoadingException(
                    "the description of '" + name + "' is wrong (" + nameWithJar(provider) + "): " + e.getMessage(), e);
        }
    }

    private static <E> void requireUnique(String noun, Iterable<? extends E> all, Function<E, String> nameOf) {
        Set<String> names = new HashSet<>();
        for (E each : all) {
            if (!names.add(nameOf.apply(each))) {
                throw new IllegalArgumentException("two " + noun + "s have the name '" + nameOf.apply(each) + "'");
            }
        }
    }

    private static String[] names(Class<?> type) {
        return Optional.ofNullable(type.getAnnotation(AlgorithmProvider.Names.class))
                .orElseThrow(() -> new AlgorithmLoadingException(
                        nameWithJar(type) + " has no annotation @AlgorithmProvider.Names"))
                .value();
    }

    private static String nameWithJar(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return type.getName()
                + (source == null ? "" : " in " + Path.of(source.getLocation().getPath()));
    }
}
