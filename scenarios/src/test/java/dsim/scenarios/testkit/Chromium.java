package dsim.scenarios.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Suppliers;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Opens reports in Chromium, where it is installed. Starting it takes seconds, so the tests of a process share one
/// browser.
public final class Chromium {

    private static final Optional<Path> BROWSER = Stream.of("chromium", "chromium-browser", "google-chrome")
            .flatMap(name -> Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                    .map(folder -> Path.of(folder, name)))
            .filter(Files::isExecutable)
            .findFirst();

    /// Waits until the diagrams are drawn, runs the actions, and returns their results as JSON.
    private static final String READER = """
        (async () => {
          const press = key => document.querySelector('.plot canvas').dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
          const drawnAt = seconds => (diagrams[0].player.seek(seconds * 1e9), diagrams[0].player.drawn());
          const visible = () => diagrams[0].visible();
          while (document.querySelector('.plot canvas:not([aria-label])')) {
            if (performance.now() > 300000) {
              throw new Error('a diagram was never drawn');
            }
            await new Promise(resolve => setTimeout(resolve, 20));
          }
          return JSON.stringify([ACTIONS].map(action => action()));
        })()
        """;

    private static final Supplier<DevTools> RUNNING = Suppliers.memoize(() -> DevTools.start(BROWSER.orElseThrow()));

    private Chromium() {}

    public static void assumeInstalled() {
        assumeTrue(BROWSER.isPresent(), "no Chromium");
    }

    /// The results of some expressions in a page of a directory, in a window with a width in pixels.
    public static JsonNode open(Path directory, int width, String page, String... actions) throws IOException {
        String script = READER.replace(
                "ACTIONS", Stream.of(actions).map(each -> "() => " + each).collect(Collectors.joining(", ")));
        assertTrue(Files.exists(directory.resolve(page)), page + " was not written");
        return new ObjectMapper().readTree(RUNNING.get().evaluate(directory.resolve(page), width, script));
    }
}
