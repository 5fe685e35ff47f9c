package dsim.scenarios.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Markdown page of the documentation.
public record Page(Path file, String text) {

    private static final Path ROOT = Path.of("..");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```");
    private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    /// A fenced block.
    public record Block(String language, String text) {}

    public static Page read(Path file) throws IOException {
        return new Page(file, Files.readString(file));
    }

    public static List<Page> all() throws IOException {
        List<Page> pages = new ArrayList<>(List.of(read(ROOT.resolve("README.md"))));
        for (String module : List.of("sim-core", "algorithms", "reports", "scenarios")) {
            pages.add(read(ROOT.resolve(module).resolve("README.md")));
            for (String folder : List.of("docs", "src/main/java", "src/test")) {
                try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve(folder))) {
                    for (Path file : files.filter(Page::isPage).sorted().toList()) {
                        pages.add(read(file));
                    }
                }
            }
        }
        for (String folder : List.of("examples", "runtimes/java", "runtimes/python")) {
            pages.add(read(ROOT.resolve("scenarios").resolve(folder).resolve("README.md")));
        }
        return pages;
    }

    public static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    public List<Block> blocks() {
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Block(block.group(1), block.group(2)))
                .toList();
    }

    /// The targets of relative links and images.
    public List<String> links() {
        return inProse(LINK).toList();
    }

    /// The anchors that GitHub gives to the headings.
    public List<String> anchors() {
        return inProse(HEADING)
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\d _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private Stream<String> inProse(Pattern pattern) {
        return pattern.matcher(BLOCK.matcher(text).replaceAll("")).results().map(match -> match.group(1));
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
