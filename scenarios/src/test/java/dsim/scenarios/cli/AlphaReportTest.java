package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsim.document.Numbers;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The text of `measure alpha` begins with the best estimate, prints the computed intervals, and is short.
class AlphaReportTest {
    private static final String PREFERENTIAL = "--rules preferential --attractiveness 0 --bootstrap 0 ";

    private final Path directory;

    AlphaReportTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(strings = {"1001", "12,1001"})
    void printsNoOtherAlphaBesideTheExactLaw(String sizes) {
        List<PrintedAlpha> printed = PrintedAlpha.in(measure(PREFERENTIAL + "--seeds 1..5 --brief --sizes " + sizes));

        JsonNode largest = rows().get(rows().size() - 1);
        assertThat(printed).isNotEmpty().allSatisfy(alpha -> alpha.assertIs(largest, "alphaLaw"));
        assertThat(largest.get("alphaShown")).isEqualTo(largest.get("alphaLaw"));
        assertThat(largest.get("alphaShownFit").asString()).isEqualTo("exact");
        assertThat(largest.propertyNames()).noneMatch(name -> name.startsWith("alphaQuoted"));
    }

    /// Only a weight k + a builds a power law. With two links for each new peer, its exponent is 3 + a / 2.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        uniform --sizes 300 --seeds 1..2                                   | No overlay clearly follows a power law.
        capped-random --sizes 100 --seeds 1..2                             | No overlay clearly follows a power law.
        top-half --sizes 1001 --seeds 1                                    | between 2 and 3 does not hold
        uniform,preferential --attractiveness -1 --sizes 1001 --seeds 1..5 | with a = -1 builds a power law
        preferential --attractiveness 1 --sizes 1001 --seeds 1..5          | theory has 3.5)
        """)
    void answersWhetherTheChosenRulesBuildAPowerLaw(String rules, String verdict) {
        assertThat(measure("--bootstrap 0 --brief --rules " + rules).replaceAll("\\s+", " "))
                .contains(verdict);
    }

    @Test
    void beginsWithTheDiscreteFitWithoutAnExactLaw() {
        String text = measure(PREFERENTIAL + "--seeds 1..5 --brief --sizes 21 --list-limit 10");

        PrintedAlpha.in(text).getFirst().assertIs(rows().get(0), "alphaShown");
        assertThat(text).doesNotContain("exact");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1..5", "6..11", "12..18"})
    @Tag("proof")
    void listsTheComputedIntervalsOfEachRuleAndSize(String seeds) {
        String text = measure("--rules uniform,preferential --sizes 10,21,1001 --bootstrap 0 --seeds " + seeds);

        Iterator<PrintedAlpha> printed = PrintedAlpha.in(text).iterator();
        assertThat(rows().size()).isEqualTo(9);
        for (JsonNode row : rows()) {
            if (row.hasNonNull("alphaLaw")) {
                printed.next().assertIs(row, "alphaLaw");
            }
            printed.next().assertIs(row, "alphaMedian");
        }
    }

    /// Peer n links to peer 400/n, so that a few peers have many links.
    @Test
    void givesTheUsersGraphTheIntervalOfItsPooledFit() throws IOException {
        Files.write(
                directory.resolve("tree.txt"),
                IntStream.rangeClosed(2, 400).mapToObj(n -> n + " " + 400 / n).toList());

        List<PrintedAlpha> printed = PrintedAlpha.in(measure("tree.txt --edges --bootstrap 40"));

        assertThat(printed).hasSize(1);
        printed.getFirst().assertIs(rows().get(0), "alpha");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4,12,1001", "4,10,11,12,13,1001"})
    void fillsTheOneRowOfARuleWithItsExactLaws(String sizes) {
        List<String> lines = measure("--rules preferential --seeds 1..5 --bootstrap 0 --brief --sizes " + sizes)
                .lines()
                .dropWhile(line -> !line.startsWith("  rule "))
                .skip(1)
                .takeWhile(line -> !line.isEmpty())
                .toList();

        assertThat(lines.stream()
                        .flatMap(line -> Stream.of(line.split(" +", -1)))
                        .filter(word -> word.contains(".")))
                .containsExactlyElementsOf(rows().valueStream()
                        .filter(row -> row.hasNonNull("alphaLaw"))
                        .map(row -> Numbers.fixed(row.get("alphaLaw").asDouble(), 2))
                        .toList());
    }

    @Test
    @Tag("proof")
    void theDefaultShortAnswerPutsTheClaimBesideTheTopHalfAndLeavesOtherRulesToTheData() {
        String text = measure("--sizes 4,21,40,50 --seeds 1..5 --bootstrap 0 --brief");

        assertThat(text.lines()
                        .filter(line -> line.endsWith("evenly spread"))
                        .map(line -> line.strip().replaceAll(" {2,}", "|")))
                .containsExactly(
                        "4|4.8|8.40|no: evenly spread",
                        "21|3|3.38|no: evenly spread",
                        "50|2 to 3|" + Numbers.fixed(rows().at("/3/alphaShown").asDouble(), 2) + "|no: evenly spread");
        assertThat(text).doesNotContain("uniform", "capped-random", "k + a", "a = -1", "*");
        assertThat(rows().findValuesAsString("rule")).contains("uniform", "top-half-exclusive", "capped-random");
        assertThat(rows().findValuesAsString("claim")).startsWith("4.8", "3", "2 to 3", "2 to 3");
        List<PrintedAlpha> printed = PrintedAlpha.in(text);
        List<JsonNode> laws = rows().valueStream()
                .filter(row -> row.hasNonNull("alphaLaw") && row.get("peers").asInt() == 50)
                .toList();
        assertThat(printed).hasSize(2);
        printed.get(0).assertIs(laws.get(0), "alphaShown");
        printed.get(1).assertIs(laws.get(1), "alphaShown");
    }

    @Test
    void withChosenRulesAColumnNamesEachFit() {
        String text = measure("--attractiveness 0 --sizes 50 --seeds 1..5 --bootstrap 0 --brief");

        assertThat(text)
                .containsPattern("\n  top-half .* usual ")
                .containsPattern("\n  uniform .* discrete ")
                .containsPattern("\n  preferential, a = 0 .* exact ")
                .contains("\n  capped-random ");
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--brief",
                "--brief --sizes 100",
                "--brief --sizes 10000",
                "--brief --sizes 4,21,100 --seeds 1..2"
            })
    void fitsATerminal(String arguments) {
        assertThat(measure(arguments).lines()).hasSizeLessThanOrEqualTo(24).allMatch(line -> line.length() <= 80);
    }

    @Tag("release")
    @Test
    void printsAtMostSixtyLinesByDefault() {
        assertThat(measure("--details").lines()).hasSizeLessThanOrEqualTo(60);
    }

    /// The published claim begins at about 20 peers, and only the rule capped-random comes near its values.
    @Test
    void explainsTheClaimWithTheUsualFitOfTheCappedRule() {
        measure("--rules capped-random,uniform --sizes 10,100 --seeds 1..2 --bootstrap 0");

        JsonNode report = JsonMapper.shared().readTree(directory.resolve("a.json"));
        JsonNode capped = rows().valueStream()
                .filter(row -> row.required("rule").asString().equals("capped-random"))
                .filter(row -> row.required("peers").asInt() == 100)
                .findFirst()
                .orElseThrow();
        List<MatchResult> quoted = Pattern.compile("([\\d.]+) at N = (\\d+)")
                .matcher(report.required("claim").toString())
                .results()
                .toList();
        assertThat(quoted).extracting(each -> each.group(2)).containsExactly("100");
        assertThat(Double.parseDouble(quoted.getFirst().group(1)))
                .isCloseTo(capped.required("alphaUsual").asDouble(), within(0.005));
    }

    private String measure(String arguments) {
        Shell.Said said = Shell.in(directory).run(("measure alpha --html a.html " + arguments).split(" ", -1));
        said.assertSays(ExitCode.OK);
        return said.out().replace('\u00a0', ' ');
    }

    private JsonNode rows() {
        return JsonMapper.shared().readTree(directory.resolve("a.json")).required("overlays");
    }
}
