package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import dsim.scenarios.testkit.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.PointerInput;
import org.openqa.selenium.interactions.Sequence;
import org.openqa.selenium.interactions.WheelInput;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/// Uses dsim's pages in Chromium with real keys and a real pointer. Scripts only read the page, and scroll it.
final class Visitor implements AutoCloseable {

    static final String IS_LOADED = "!document.querySelector('.plot canvas:not([aria-label]), .live input:disabled')";

    /// The digest that the report on a page shows.
    static final String DIGEST =
            "[...document.querySelectorAll('dt')].find(each => each.textContent === 'digest').nextSibling.textContent";

    /// Declares the functions that expressions may call.
    static final String FUNCTIONS = """
        const $ = selector => document.querySelector(selector), text = selector => $(selector)?.textContent ?? '';
        const drawn = () => diagrams[0].player.drawn(), visible = () => diagrams[0].visible();
        """;

    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience", 180));

    private final ChromeDriver browser;
    private final Path directory;
    private final Path downloads;

    /// Starts the browser, or skips the tests if its driver is not installed. Nothing is downloaded.
    Visitor(Path directory) throws IOException {
        Optional<Path> driver = program("chromedriver");
        assumeTrue(driver.isPresent(), "no chromedriver");
        this.directory = directory;
        this.downloads = Files.createDirectory(directory.resolve("downloads"));
        ChromeOptions options = new ChromeOptions()
                .addArguments(
                        "--headless=new",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-component-update",
                        "--disable-background-networking",
                        "--disable-smooth-scrolling",
                        // Chromium would draw parts of its own window as pages, and optimize runs that soon end.
                        "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton",
                        "--js-flags=--no-wasm-tier-up --no-wasm-dynamic-tiering --wasm-lazy-validation",
                        "--force-prefers-reduced-motion",
                        "--host-resolver-rules=MAP * ~NOTFOUND")
                .setExperimentalOption("prefs", Map.of("download.default_directory", downloads.toString()));
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox");
        }
        this.browser = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(driver.get().toFile())
                        .build(),
                options);
    }

    /// The first program on the PATH that has one of some names, which are separated by spaces.
    static Optional<Path> program(String names) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .flatMap(folder -> Stream.of(names.split(" ")).map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// Opens the page that a command of dsim writes.
    void open(String command) throws IOException, InterruptedException {
        resize(1280);
        visit(page(directory, command).toUri().toString());
    }

    /// The page that a command of dsim writes. Each command runs only once in a directory.
    static Path page(Path directory, String command) throws IOException, InterruptedException {
        Path page = directory.resolve(command.replaceAll("\\W+", "-") + ".html");
        if (!Files.exists(page)) {
            List<String> words = new ArrayList<>(List.of(command.split(" ")));
            words.addAll(List.of("--html", page.toString()));
            Shell.Said said = Shell.in(directory).run(words.toArray(String[]::new));
            byte[] printed = (said.err() + said.out()).getBytes(StandardCharsets.UTF_8);
            Path output = Files.write(directory.resolve("output.txt"), printed);
            assertTrue(Files.exists(page), Files.readString(output));
        }
        return page;
    }

    /// Pastes a command into a shell, and checks that it gives the run on the screen.
    void assertRepeatsTheRun(String command) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command + " --json").redirectErrorStream(true);
        shell.environment().merge("PATH", Path.of("target").toAbsolutePath().toString(), (old, own) -> own + ":" + old);
        String report = new String(
                shell.directory(directory.toFile()).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertTrue(report.contains('"' + read(DIGEST) + '"'), command + "\n" + report);
    }

    /// What the command that has run last has printed.
    String printed() throws IOException {
        return Files.readString(directory.resolve("output.txt"));
    }

    void visit(String address) {
        browser.get("about:blank");
        browser.get(address);
        sees(IS_LOADED);
    }

    /// Opens an address in the present tab, as if it were pasted there.
    void paste(String address) {
        browser.get(address);
    }

    /// Closes the tab, and opens an address in a new one.
    void reopen(String address) {
        String old = browser.getWindowHandle();
        String next = browser.switchTo().newWindow(WindowType.TAB).getWindowHandle();
        browser.switchTo().window(old).close();
        browser.switchTo().window(next);
        resize(1280);
        visit(address);
    }

    /// Moves a finger upwards from a point of the window.
    void swipeUp(int x, int y) {
        PointerInput finger = new PointerInput(PointerInput.Kind.TOUCH, "finger");
        Sequence swipe = new Sequence(finger, 0)
                .addAction(finger.createPointerMove(Duration.ZERO, PointerInput.Origin.viewport(), x, y))
                .addAction(finger.createPointerDown(0));
        for (int up = 20; up <= 200; up += 20) {
            swipe.addAction(finger.createPointerMove(Duration.ofMillis(20), PointerInput.Origin.viewport(), x, y - up));
        }
        browser.perform(List.of(swipe.addAction(finger.createPointerUp(0))));
    }

    void reload() {
        browser.navigate().refresh();
        sees(IS_LOADED);
    }

    void resize(int width) {
        resize(width, 900);
    }

    void resize(int width, int height) {
        browser.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /// Applies the styles of a medium, such as `print`.
    void useMedium(String medium) {
        browser.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", medium));
    }

    /// The value of an expression as a string. It may call `$` and `text` with a selector, `drawn` and `visible`.
    String read(String expression) {
        return String.valueOf(browser.executeScript(FUNCTIONS + "return String(" + expression + ")"));
    }

    double number(String expression) {
        return Double.parseDouble(read(expression));
    }

    /// Waits until an expression is true, and fails if it stays false.
    void sees(String expression) {
        await(expression, () -> read(expression).equals("true"));
    }

    /// Does something, and waits until it has changed the value of an expression.
    void changes(String expression, Runnable action) {
        String before = read(expression);
        action.run();
        await("a change of " + expression, () -> !read(expression).equals(before));
    }

    static void await(String what, BooleanSupplier hasHappened) {
        long start = System.nanoTime();
        while (!hasHappened.getAsBoolean()) {
            assertTrue(System.nanoTime() - start < PATIENCE.toNanos(), "waited in vain for " + what);
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(20));
        }
    }

    WebElement find(String selector) {
        return first(By.cssSelector(selector));
    }

    List<WebElement> all(String selector) {
        return browser.findElements(By.cssSelector(selector));
    }

    /// The first button whose label contains some words.
    WebElement button(String words) {
        return first(By.xpath("//button[not(@hidden or @disabled) and contains(., '" + words + "')]"));
    }

    private WebElement first(By query) {
        await(query.toString(), () -> !browser.findElements(query).isEmpty());
        return browser.findElement(query);
    }

    void click(String words) {
        button(words).click();
    }

    /// Presses keys, wherever the focus is.
    void press(CharSequence... keys) {
        new Actions(browser).sendKeys(keys).perform();
    }

    /// Replaces the content of a field by typing.
    void type(String selector, String text) {
        find(selector).click();
        find(selector).sendKeys(Keys.chord(Keys.CONTROL, "a"));
        press(text);
    }

    /// Begins a gesture at a place in an element, in pixels from its top left corner.
    Actions pointAt(String selector, double x, double y) {
        read("$('" + selector + "').scrollIntoView({block: 'nearest'})");
        String box = "$('" + selector + "').getBoundingClientRect()";
        return new Actions(browser, Duration.ZERO).moveToLocation((int) Math.round(number(box + ".left") + x), (int)
                Math.round(number(box + ".top") + y));
    }

    /// Begins a gesture at a node or a message of the player, such as `nodes[0]`.
    Actions pointAt(String drawn) {
        return pointAt(".stage", number("drawn()." + drawn + ".point[0]"), number("drawn()." + drawn + ".point[1]"));
    }

    /// Turns the wheel over an element until an expression changes. The diagram ignores the wheel just after the page
    /// has scrolled.
    void turnWheel(String selector, String expression) {
        String before = read(expression);
        await("the wheel", () -> {
            new Actions(browser, Duration.ZERO)
                    .scrollFromOrigin(WheelInput.ScrollOrigin.fromElement(find(selector)), 0, -20)
                    .pause(Duration.ofMillis(600))
                    .perform();
            return !read(expression).equals(before);
        });
    }

    /// Clicks a button, and returns the file that the browser saves.
    Path save(WebElement button, String extension) throws IOException {
        button.click();
        await("a saved " + extension + " file", () -> downloaded(extension).isPresent());
        Path file = downloaded(extension).orElseThrow();
        return Files.move(file, Files.createTempDirectory(directory, "saved").resolve(file.getFileName()));
    }

    private Optional<Path> downloaded(String extension) {
        return Stream.of(Objects.requireNonNull(downloads.toFile().listFiles()))
                .filter(file -> file.getName().endsWith("." + extension) && file.length() > 0)
                .map(File::toPath)
                .findFirst();
    }

    /// Saves the screen in `target/screenshots`, for a person to look at.
    void photograph(String name) throws IOException {
        Path folder = Files.createDirectories(Path.of("target/screenshots"));
        Files.write(folder.resolve(name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
    }

    /// The exceptions and the violations of the security policy since the last call.
    List<String> errors() {
        return browser.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().equals(Level.SEVERE))
                .map(LogEntry::getMessage)
                .toList();
    }

    @Override
    public void close() {
        browser.quit();
    }
}
