package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.Resources;
import com.sun.net.httpserver.HttpServer;
import dsim.reports.print.HtmlPrinter;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Group;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.show.diagram.DrawnRun;
import dsim.scenarios.show.playground.PlaygroundPage;
import dsim.scenarios.yaml.Tree;
import dsim.testkit.Sample;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs of the compiled simulator in browsers. Skipped where a browser is missing, or the compiled simulator. */
@Tag("proof")
@Tag("packaged")
class BrowserIT {

    private static final String DIRECTORY = "dsim/scenarios/browser/";

    /**
     * Runs all scenarios, and posts for each run the scenario, the digest and the outcome. Then opens a report, removes a
     * message there, and posts the digest. At last crashes the sender of a message and loses another one: both must stay in view.
     */
    private static final String PAGE = """
        <!DOCTYPE html><meta charset="utf-8"><script src="runtime.js"></script><iframe src="/report"></iframe><script>
        const post = text => fetch('/result', {method: 'POST', body: text});
        const bytes = async path => new Uint8Array(await (await fetch(path)).arrayBuffer());
        async function run({files, scenarios}) {
          const {exports} = await TeaVM.wasmGC.load(await bytes('dsim.wasm'),
              {installImports: imports => imports.dsim = {progress() {}}});
          Object.getOwnPropertyNames(exports).filter(name => name.startsWith('provider')).forEach(name => exports[name]());
          for (const file of files) {
            let content = '';
            for (const each of await bytes('/' + file)) content += String.fromCharCode(each);
            exports.addFile(file, content);
          }
          for (const [name, text] of Object.entries(scenarios)) {
            const run = JSON.parse(exports.run(name, text, '', '').split('\\n', 1)[0]);
            await post(`${name} ${run.digest} ${run.outcome} ${run.error || ''}`.trim());
          }
        }
        async function changeReport() {
          const report = document.querySelector('iframe').contentDocument;
          const says = async pattern => {
            while (!pattern.test(report.querySelector('.says').textContent)) await new Promise(next => setTimeout(next, 50));
          };
          await says(/^Click a node/);
          report.querySelector('[name=fault]').value = '{lose: p1->p2 Election#1}';
          report.querySelector('form').requestSubmit();
          await says(/differ|problem|failed/);
          await post('changed ' + report.body.textContent.match(/digest\\s*([0-9a-f]{32})/)[1]);
          const diagram = report.defaultView.diagrams[0];
          const button = text => [...report.querySelectorAll('button')].find(each => each.textContent.startsWith(text));
          for (const action of ['Crash', 'Lose']) {
            let event = diagram.size() >> 1;
            do diagram.select(event++); while (!/ sends /.test(diagram.visible().selected) || !button(action));
            const message = diagram.visible().selected.split(' sends ')[1];
            report.querySelector('.says').textContent = '';
            button(action).click();
            await says(/differ|problem|failed/);
            await post(`${action}: in view ${diagram.visible().messages.includes(message)}`);
          }
        }
        onload = async () => {
          try {
            await run(await (await fetch('/playground')).json());
            await changeReport();
          } catch (error) {
            await post('failed: ' + error);
          }
          await post('end');
        };
        </script>\
        """;

    private static final String REPORT = "bully-leader-crash";

    /** What the server answers by path. */
    private static final Map<String, byte[]> ANSWERS = new HashMap<>();

    private static final List<String> EXPECTED = new ArrayList<>();

    @BeforeAll
    static void runsOnTheJvm() {
        AlgorithmRegistry registry = AlgorithmRegistry.ofClassPath();
        assumeTrue(
                PlaygroundPage.largest(registry).isPresent() || System.getProperty("basedir") != null,
                "no build by Maven");
        PlaygroundPage playground = PlaygroundPage.largest(registry)
                .orElseThrow(() -> new AssertionError("no simulator for browsers: the output of the build says why"));
        ScenarioReader reader = new ScenarioReader(registry);
        Map<String, String> texts = new LinkedHashMap<>();
        for (String name : Sample.BEFORE_RELEASE.every(3, registry.scenarios().names())) {
            String text = smaller(registry, name);
            texts.put(name, text);
            RunResult run = ScenarioRun.of(reader.read(name + ".yaml", text).orThrow());
            EXPECTED.add(name + " " + run.digest() + " " + run.outcome());
        }
        ANSWERS.put(
                "playground",
                JsonPrinter.line(ImmutableMap.of("files", playground.files().asList(), "scenarios", texts))
                        .getBytes(StandardCharsets.UTF_8));
        ParseResult scenario = reader.read(REPORT + ".yaml", registry.scenarios(), Overrides.none());
        ScenarioDraft draft = scenario.draft().orElseThrow();
        List<Tree> faults = new ArrayList<>(draft.list("faults"));
        faults.add(ScenarioDraft.value("{lose: p1->p2 Election#1}"));
        String changed = draft.withList("faults", faults).text();
        EXPECTED.add("changed "
                + ScenarioRun.of(reader.read(REPORT + ".yaml", changed).orThrow())
                        .digest());
        EXPECTED.addAll(List.of("Crash: in view true", "Lose: in view true"));
        ANSWERS.put(
                "report",
                HtmlPrinter.print(
                                DrawnRun.of(scenario.orThrow()).report().document(),
                                playground.program(ImmutableMap.of(REPORT, draft.text()), ImmutableMap.of()))
                        .getBytes(StandardCharsets.UTF_8));
        ANSWERS.put(DIRECTORY, PAGE.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The text of a shipped scenario. A group of 100 nodes or more shrinks to a fifth, and to at most 500. That leaves out the engine's
     * prefetching for thousands of nodes, which only reads.
     */
    private static String smaller(AlgorithmRegistry registry, String name) {
        ParseResult shipped = new ScenarioReader(registry).read(name + ".yaml", registry.scenarios(), Overrides.none());
        ScenarioDraft draft = shipped.draft().orElseThrow();
        for (Group group : shipped.orThrow().groups()) {
            if (group.size() >= 100) {
                draft = draft.with("nodes." + group.name() + ".count", "" + Math.min(500, group.size() / 5));
            }
        }
        return draft.text();
    }

    @Test
    void computesTheSameDigestsAsTheJvmInChromium(@TempDir Path profile) throws Exception {
        assertSameDigests("chromium chromium-browser google-chrome chrome", profile);
    }

    @Test
    @Tag("release")
    void computesTheSameDigestsAsTheJvmInFirefox(@TempDir Path profile) throws Exception {
        assertSameDigests(Firefox.NAMES, profile);
    }

    private static void assertSameDigests(String names, Path profile) throws Exception {
        Optional<Path> browser = Visitor.program(names);
        assumeTrue(browser.isPresent(), "no browser is installed of " + names);

        List<String> posted = run(browser.get(), profile);

        assertIterableEquals(EXPECTED, posted);
    }

    /** The posted lines. */
    private static List<String> run(Path browser, Path profile) throws Exception {
        BlockingQueue<String> posted = new LinkedBlockingQueue<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath().substring(1);
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (path.equals("result")) {
                posted.add(new String(body, StandardCharsets.UTF_8));
            }
            byte[] answer = ANSWERS.containsKey(path) ? ANSWERS.get(path) : resource(path);
            exchange.getResponseHeaders().set("Content-Type", path.endsWith(".js") ? "text/javascript" : "text/html");
            exchange.sendResponseHeaders(200, answer.length == 0 ? -1 : answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        ProcessBuilder launcher = browser.toString().contains("firefox")
                ? Firefox.launcher(browser, profile)
                : new ProcessBuilder(
                        browser.toString(),
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--user-data-dir=" + profile);
        launcher.command().add("http://127.0.0.1:" + server.getAddress().getPort() + "/" + DIRECTORY);
        Process process = launcher.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        List<String> results = new ArrayList<>();
        try {
            while (true) {
                String line = posted.poll(10, TimeUnit.MINUTES);
                assertNotNull(line, "the browser does not answer");
                if (line.equals("end")) {
                    return results;
                }
                results.add(line);
            }
        } finally {
            server.stop(0);
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            process.waitFor();
        }
    }

    private static byte[] resource(String name) throws IOException {
        URL found = BrowserIT.class.getClassLoader().getResource(name);
        return found == null ? new byte[0] : Resources.toByteArray(found);
    }
}
