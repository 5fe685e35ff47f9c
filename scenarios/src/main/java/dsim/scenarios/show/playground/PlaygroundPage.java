package dsim.scenarios.show.playground;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.html.HtmlEscapers;
import com.google.common.io.BaseEncoding;
import com.google.common.io.Resources;
import dsim.reports.print.JsonPrinter;
import dsim.reports.print.PageProgram;
import dsim.reports.print.SpaceTimePage;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// The program of an HTML report whose reader can change the scenario and run it again: the simulator, which the module
/// `scenarios/browser` compiles.
public final class PlaygroundPage {

    /// The index of the compiled simulator of a jar: a line for each export that adds algorithms, with their names and
    /// files.
    public static final String INDEX = "dsim/scenarios/browser/simulators.txt";

    /// The first letters of these exports.
    public static final String PROVIDER = "provider";

    /// Before the name of a file that an algorithm reads.
    public static final String FILE = "+";

    /// A simulator that was compiled for browsers: the names and files of its algorithms by export.
    private record Simulator(URL index, ImmutableSetMultimap<String, String> exports) {

        static Simulator of(URL index) {
            ImmutableSetMultimap.Builder<String, String> exports = ImmutableSetMultimap.builder();
            text(index)
                    .lines()
                    .map(line -> List.of(line.split(" ")))
                    .forEach(words -> exports.putAll(words.getFirst(), words.subList(1, words.size())));
            return new Simulator(index, exports.build());
        }

        ImmutableSet<String> algorithms() {
            return exports.values().stream()
                    .filter(word -> !word.startsWith(FILE))
                    .collect(ImmutableSet.toImmutableSet());
        }

        byte[] read(String file) {
            try {
                return PlaygroundPage.read(URI.create(index.toString().replace("simulators.txt", file))
                        .toURL());
            } catch (MalformedURLException e) {
                throw new AssertionError(e);
            }
        }
    }

    /// The simulator is most of a page's size, so it gets the best compression.
    private static final class SmallestGzip extends GZIPOutputStream {

        SmallestGzip(OutputStream target) throws IOException {
            super(target);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }

    private final AlgorithmRegistry registry;
    private final Simulator simulator;

    /// The algorithms that the page has.
    private final ImmutableSet<String> algorithms;

    private PlaygroundPage(AlgorithmRegistry registry, Simulator simulator, ImmutableSet<String> algorithms) {
        this.registry = registry;
        this.simulator = simulator;
        this.algorithms = algorithms;
    }

    /// A page that can run some algorithms; empty if there is no compiled simulator that has them.
    ///
    /// @param algorithms their names
    public static Optional<PlaygroundPage> with(AlgorithmRegistry registry, ImmutableSet<String> algorithms) {
        return simulators(registry)
                .filter(simulator -> simulator.algorithms().containsAll(algorithms))
                .findFirst()
                .map(simulator -> new PlaygroundPage(registry, simulator, algorithms));
    }

    /// The page that can run most algorithms; empty if there is no compiled simulator.
    public static Optional<PlaygroundPage> largest(AlgorithmRegistry registry) {
        return simulators(registry)
                .max(Comparator.comparingInt(simulator -> simulator.algorithms().size()))
                .map(simulator -> new PlaygroundPage(registry, simulator, simulator.algorithms()));
    }

    private static Stream<Simulator> simulators(AlgorithmRegistry registry) {
        List<URL> indexes = new ArrayList<>();
        try {
            for (ClassLoader loader :
                    registry.providers().stream().map(Class::getClassLoader).collect(ImmutableSet.toImmutableSet())) {
                indexes.addAll(Collections.list(loader.getResources(INDEX)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return indexes.stream().map(Simulator::of);
    }

    /// The names of the algorithms that it can run.
    public ImmutableSet<String> algorithms() {
        return algorithms;
    }

    /// The files that the algorithms of the page read.
    public ImmutableSet<String> files() {
        return simulator.exports().asMap().values().stream()
                .filter(words -> words.stream().anyMatch(algorithms::contains))
                .flatMap(Collection::stream)
                .filter(word -> word.startsWith(FILE))
                .map(word -> word.substring(FILE.length()))
                .collect(ImmutableSet.toImmutableSet());
    }

    /// The program of a page.
    ///
    /// @param scenarios the texts of the scenarios by name; the report belongs to the first scenario
    /// @param menu for each heading, the labels of its shipped scenarios, by the names that `dsim run` knows
    public PageProgram program(ImmutableMap<String, String> scenarios, Map<String, Map<String, String>> menu) {
        StringBuilder element = new StringBuilder("<div class=\"live\" data-first=\"")
                .append(HtmlEscapers.htmlEscaper()
                        .escape(scenarios.keySet().iterator().next()))
                .append("\">\n");
        data(element, "simulator", Base96.encode(compressed(simulator.read("dsim.wasm"))));
        String worker = new String(simulator.read("runtime.js"), StandardCharsets.UTF_8) + "\n" + own("worker.js");
        data(element, "worker", base64(compressed(worker)));
        data(element, "scenarios", base64(compressed(JsonPrinter.line(scenarios))));
        data(element, "menu", base64(compressed(JsonPrinter.line(menu))));
        for (String file : files()) {
            data(element, "file=\"" + file + "\"", base64(content(file)));
        }
        return new PageProgram(
                own("live.css"),
                element.append("</div>\n").toString(),
                SpaceTimePage.compact(own("storage.js") + own("work.js") + own("fields.js") + own("live.js")));
    }

    private byte[] content(String file) {
        return registry.providers().stream()
                .flatMap(type -> Optional.ofNullable(type.getClassLoader().getResource(file)).stream())
                .findFirst()
                .map(PlaygroundPage::read)
                .orElseThrow(() -> new IllegalStateException("missing resource " + file));
    }

    private static void data(StringBuilder element, String attribute, String content) {
        element.append("<script type=\"text/plain\" data-")
                .append(attribute)
                .append('>')
                .append(content)
                .append("</script>\n");
    }

    private static String base64(byte[] bytes) {
        return BaseEncoding.base64().encode(bytes);
    }

    private static byte[] compressed(String text) {
        return compressed(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] compressed(byte[] bytes) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new SmallestGzip(compressed)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.toByteArray();
    }

    private static String own(String file) {
        return text(Resources.getResource(PlaygroundPage.class, file));
    }

    private static String text(URL resource) {
        return new String(read(resource), StandardCharsets.UTF_8);
    }

    private static byte[] read(URL resource) {
        try {
            return Resources.toByteArray(resource);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
