package dsim.scenarios.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Opens reports in Chromium, where it is installed. */
public final class Chromium {

    private static final Optional<Path> BROWSER = Stream.of("chromium", "chromium-browser", "google-chrome")
            .flatMap(name -> Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                    .map(folder -> Path.of(folder, name)))
            .filter(Files::isExecutable)
            .findFirst();

    /** Runs the actions, one in each frame, and leaves what they return in the page. */
    private static final String READER = """
        const press = key => document.querySelector('.plot canvas').dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
        const drawnAt = seconds => (diagrams[0].player.seek(seconds * 1e9), diagrams[0].player.drawn());
        const visible = () => diagrams[0].visible();
        const wait = setInterval(() => {
          if ([...document.querySelectorAll('.plot canvas')].filter(each => each.hasAttribute('aria-label')).length === diagrams.length) {
            clearInterval(wait);
            document.body.textContent = 'RESULT' + JSON.stringify([ACTIONS].map(action => action())) + 'END';
          }
        }, 20);
        """;

    private Chromium() {}

    public static void assumeInstalled() {
        assumeTrue(BROWSER.isPresent(), "no Chromium");
    }

    /** The results of some expressions in a page of a directory, in a window with a width in pixels. */
    public static JsonNode open(Path directory, int width, String page, String... actions)
            throws IOException, InterruptedException {
        Path file = directory.resolve("opened.html");
        String script = READER.replace(
                "ACTIONS", Stream.of(actions).map(each -> "() => " + each).collect(Collectors.joining(", ")));
        String hash = BaseEncoding.base64()
                .encode(Hashing.sha256()
                        .hashString(script, StandardCharsets.UTF_8)
                        .asBytes());
        Files.writeString(
                file,
                Files.readString(directory.resolve(page))
                        .replace(
                                "; script-src ",
                                "; script-src 'sha256-" + hash + "' ") // the page's policy stays in force
                        .replace("</body>", "<script>" + script + "</script></body>"));
        Process browser = new ProcessBuilder(
                        BROWSER.orElseThrow().toString(),
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--user-data-dir=" + directory.resolve("profile"),
                        "--force-prefers-reduced-motion",
                        "--window-size=" + width + ",900",
                        "--virtual-time-budget=20000",
                        "--dump-dom",
                        file.toUri().toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String dom = new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        browser.waitFor();
        Matcher result = Pattern.compile("RESULT(.*)END", Pattern.DOTALL).matcher(dom);
        assertTrue(result.find(), dom.substring(0, Math.min(dom.length(), 1000)));
        return new ObjectMapper()
                .readTree(result.group(1)
                        .replace("&nbsp;", "\u00a0")
                        .replace("&gt;", ">")
                        .replace("&lt;", "<")
                        .replace("&amp;", "&"));
    }
}
