package dsim.scenarios.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A running Chromium, which takes commands of the DevTools protocol through a pipe. It ends when this process ends.
final class DevTools {

    /// Chromium reads commands from descriptor 3, and answers on descriptor 4. Its profile, in $0, is removed
    /// afterwards.
    private static final String WITH_PIPE = "\"$@\" --user-data-dir=\"$0\" 3<&0 4>&1 >/dev/null 2>&1; rm -rf \"$0\"";

    private static final String END_OF_MESSAGE = "\0";

    /// The session of commands that concern no tab.
    private static final String BROWSER = "";

    private final Process process;
    private final Scanner messages;
    private int lastId;

    private DevTools(Process process) {
        this.process = process;
        this.messages = new Scanner(process.getInputStream(), UTF_8).useDelimiter(END_OF_MESSAGE);
    }

    static DevTools start(Path chromium) {
        try {
            List<String> command = Lists.newArrayList(
                    "sh",
                    "-c",
                    WITH_PIPE,
                    Files.createTempDirectory("dsim-chromium-").toString(),
                    chromium.toString(),
                    "--headless=new",
                    "--remote-debugging-pipe",
                    "--disable-gpu",
                    "--disable-dev-shm-usage",
                    "--disable-extensions",
                    "--disable-component-update",
                    "--disable-background-networking",
                    "--host-resolver-rules=MAP * ~NOTFOUND",
                    "--force-prefers-reduced-motion",
                    "about:blank");
            if ("root".equals(System.getProperty("user.name"))) {
                command.add("--no-sandbox");
            }
            return new DevTools(new ProcessBuilder(command).start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Loads a page in a new tab with a width in pixels, and returns the string that an expression gives or promises
    /// there.
    synchronized String evaluate(Path page, int width, String expression) throws IOException {
        JsonNode tab = call(BROWSER, "Target.createTarget", Map.of("url", "about:blank"))
                .get("targetId");
        try {
            String session = call(BROWSER, "Target.attachToTarget", Map.of("targetId", tab, "flatten", true))
                    .get("sessionId")
                    .asString();
            call(
                    session,
                    "Emulation.setDeviceMetricsOverride",
                    Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
            load(session, page);
            JsonNode answer = call(session, "Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true));
            assertFalse(answer.has("exceptionDetails"), answer::toString);
            return answer.at("/result/value").asString();
        } finally {
            call(BROWSER, "Target.closeTarget", Map.of("targetId", tab));
        }
    }

    private void load(String session, Path page) throws IOException {
        call(session, "Page.enable", Map.of());
        send(session, "Page.navigate", Map.of("url", page.toUri().toString()));
        await(event -> event.at("/params/frame/url").asString("").startsWith("file:"));
        await(event -> event.path("method").asString("").equals("Page.loadEventFired"));
    }

    private JsonNode call(String session, String method, Map<String, ?> parameters) throws IOException {
        send(session, method, parameters);
        return await(message -> message.path("id").asInt(0) == lastId).get("result");
    }

    private void send(String session, String method, Map<String, ?> parameters) throws IOException {
        String command = JsonMapper.shared()
                .writeValueAsString(
                        Map.of("id", ++lastId, "sessionId", session, "method", method, "params", parameters));
        process.getOutputStream().write((command + END_OF_MESSAGE).getBytes(UTF_8));
        process.getOutputStream().flush();
    }

    private JsonNode await(Predicate<JsonNode> isWanted) {
        while (true) {
            assertTrue(messages.hasNext(), "Chromium has ended");
            JsonNode message = JsonMapper.shared().readTree(messages.next());
            assertFalse(message.has("error") || message.path("result").has("errorText"), message::toString);
            assertNotEquals("Inspector.targetCrashed", message.path("method").asString(""));
            if (isWanted.test(message)) {
                return message;
            }
        }
    }
}
