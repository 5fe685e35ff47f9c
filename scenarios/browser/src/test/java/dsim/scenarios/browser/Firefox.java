package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Uses pages in Firefox with real keys and a real pointer. It speaks WebDriver BiDi, for which Firefox needs no
/// driver.
final class Firefox implements AutoCloseable {

    static final String NAMES = "firefox firefox-esr";

    /// Without names and proxies, Firefox finds none of the services that it calls by itself.
    private static final String PREFERENCES = """
        user_pref("network.dns.disabled", true);
        user_pref("network.trr.mode", 5);
        user_pref("network.proxy.type", 0);
        user_pref("network.captive-portal-service.enabled", false);
        user_pref("network.connectivity-service.enabled", false);
        user_pref("datareporting.policy.dataSubmissionEnabled", false);
        user_pref("datareporting.healthreport.uploadEnabled", false);
        user_pref("toolkit.telemetry.shutdownPingSender.enabled", false);
        user_pref("browser.preonboarding.enabled", false);
        user_pref("ui.prefersReducedMotion", 1);
        """;

    private static final Pattern LISTENING = Pattern.compile("BiDi listening on (ws://\\S+)\\s");

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final WebSocket socket;
    private final String tab;
    private volatile CompletableFuture<String> answer = new CompletableFuture<>();

    /// Starts the browser with a window of 1280 by 800 pixels, or skips the test if Firefox is not installed.
    Firefox(Path profile) throws IOException {
        Optional<Path> program = Visitor.program(NAMES);
        assumeTrue(program.isPresent(), "no Firefox");
        Path log = profile.resolve("output.txt");
        ProcessBuilder launcher = launcher(program.get(), profile);
        launcher.command().add("--remote-debugging-port=0");
        process =
                launcher.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            Visitor.await("Firefox", () -> !process.isAlive() || address(log).isPresent());
            socket = HttpClient.newHttpClient()
                    .newWebSocketBuilder()
                    .buildAsync(URI.create(address(log).orElseThrow() + "/session"), new AnswerListener())
                    .join();
            send("session.new", Map.of("capabilities", Map.of()));
            tab = send("browsingContext.getTree", Map.of())
                    .at("/contexts/0/context")
                    .asString();
            send(
                    "browsingContext.setViewport",
                    Map.of("context", tab, "viewport", Map.of("width", 1280, "height", 800)));
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /// Prepares a headless Firefox that contacts no other machine. It would rather abort than do so.
    static ProcessBuilder launcher(Path program, Path profile) throws IOException {
        Files.writeString(profile.resolve("user.js"), PREFERENCES);
        ProcessBuilder launcher =
                new ProcessBuilder(program.toString(), "--headless", "--no-remote", "--profile", profile.toString());
        launcher.environment()
                .putAll(Map.of(
                        "HOME", profile.toString(),
                        "MOZ_DISABLE_NONLOCAL_CONNECTIONS", "1",
                        "MOZ_CRASHREPORTER_DISABLE", "1"));
        return launcher;
    }

    private static Optional<String> address(Path log) {
        try {
            Matcher line = LISTENING.matcher(Files.readString(log));
            return line.find() ? Optional.of(line.group(1)) : Optional.empty();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private final class AnswerListener implements WebSocket.Listener {

        private final StringBuilder parts = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            parts.append(part);
            if (isLast) {
                answer.complete(parts.toString());
                parts.setLength(0);
            }
            return WebSocket.Listener.super.onText(from, part, isLast);
        }
    }

    private JsonNode send(String method, Map<String, ?> parameters) {
        answer = new CompletableFuture<>();
        socket.sendText(JSON.writeValueAsString(Map.of("id", 1, "method", method, "params", parameters)), true)
                .join();
        JsonNode reply = JSON.readTree(answer.orTimeout(3, TimeUnit.MINUTES).join());
        assertEquals("success", reply.get("type").asString(), reply::toString);
        return reply.get("result");
    }

    void visit(String address) {
        for (String url : List.of("about:blank", address)) {
            send("browsingContext.navigate", Map.of("context", tab, "url", url, "wait", "complete"));
        }
        sees(Visitor.IS_LOADED);
    }

    /// The value of an expression, as in [Visitor#read].
    String read(String expression) {
        String script = "{" + Visitor.FUNCTIONS + "String(" + expression + ")}";
        JsonNode result = send(
                "script.evaluate",
                Map.of("expression", script, "target", Map.of("context", tab), "awaitPromise", false));
        assertEquals("success", result.get("type").asString(), result::toString);
        return result.at("/result/value").asString();
    }

    void sees(String expression) {
        Visitor.await(expression, () -> read(expression).equals("true"));
    }

    /// Clicks the middle of an element.
    void click(String selector) {
        read("$('" + selector + "').scrollIntoView({block: 'nearest'})");
        String box = "$('" + selector + "').getBoundingClientRect()";
        int x = Integer.parseInt(read("Math.round(" + box + ".x + " + box + ".width / 2)"));
        int y = Integer.parseInt(read("Math.round(" + box + ".y + " + box + ".height / 2)"));
        perform(
                "pointer",
                List.of(
                        Map.of("type", "pointerMove", "x", x, "y", y),
                        Map.of("type", "pointerDown", "button", 0),
                        Map.of("type", "pointerUp", "button", 0)));
    }

    /// Presses keys, wherever the focus is. The key after Control is pressed together with Control.
    void press(String keys) {
        List<Map<String, ?>> actions = new ArrayList<>();
        for (char key : Lists.charactersOf(keys)) {
            actions.add(Map.of("type", "keyDown", "value", String.valueOf(key)));
            if (key != Keys.CONTROL.charAt(0)) {
                actions.add(Map.of("type", "keyUp", "value", String.valueOf(key)));
                actions.add(Map.of("type", "keyUp", "value", Keys.CONTROL.toString()));
            }
        }
        perform("key", actions);
    }

    private void perform(String device, List<Map<String, ?>> actions) {
        send(
                "input.performActions",
                Map.of("context", tab, "actions", List.of(Map.of("type", device, "id", device, "actions", actions))));
    }

    /// Saves the screen in `target/screenshots`, for a person to look at.
    void photograph(String name) throws IOException {
        String png = send("browsingContext.captureScreenshot", Map.of("context", tab))
                .get("data")
                .asString();
        Path folder = Files.createDirectories(Path.of("target/screenshots"));
        Files.write(folder.resolve(name + ".png"), Base64.getDecoder().decode(png));
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
