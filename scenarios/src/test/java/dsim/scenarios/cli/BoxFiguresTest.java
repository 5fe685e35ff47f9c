package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The main figures of the arbitrage and Bitcoin labs show the values of their answers.
class BoxFiguresTest {

    private static final String PRICES = "time,base,quote,price\n0,EUR,USD,1.10\n0,GBP,USD,1.25\n0,EUR,GBP,0.90\n";
    private static final String REGTEST = "live bitcoin --offline shipped --network regtest --height ";

    private final Path directory;

    BoxFiguresTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /// Runs a command, which writes the figure, and returns its report.
    private JsonNode draw(String command) {
        Shell.Said said = Shell.in(directory).run((command + " --svg figure.svg --json").split(" ", -1));
        assertThat(directory.resolve("figure.svg")).as(said.err()).exists();
        return new ObjectMapper().readTree(said.out());
    }

    private void writePrices(String rows) throws IOException {
        Files.writeString(directory.resolve("prices.csv"), rows);
    }

    private List<Element> elements(String tag) throws Exception {
        NodeList all = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(directory.resolve("figure.svg").toFile())
                .getElementsByTagName(tag);
        return IntStream.range(0, all.getLength())
                .mapToObj(i -> (Element) all.item(i))
                .toList();
    }

    private List<String> texts() throws Exception {
        return Lists.transform(elements("text"), Element::getTextContent);
    }

    private String caption() throws Exception {
        return elements("desc").getFirst().getTextContent();
    }

    private double coordinate(String axis, String text) throws Exception {
        return Double.parseDouble(elements("text").get(texts().indexOf(text)).getAttribute(axis));
    }

    /// The dash pattern of each arrow.
    private List<String> arrows() throws Exception {
        return elements("path").stream()
                .map(path -> path.getAttribute("stroke-dasharray"))
                .filter(dash -> !dash.isEmpty())
                .toList();
    }

    private long pairLines() throws Exception {
        return elements("path").stream()
                .filter(path -> path.hasAttribute("opacity") && path.hasAttribute("stroke"))
                .count();
    }

    /// 100 / 1.1 = 90.9091, times 0.9 is 81.8182, and times 1.25 is 102.273.
    @ParameterizedTest
    @ValueSource(strings = {"run arbitrage --script", "live arbitrage --offline"})
    void drawsTheCycleWithItsRatesAmountsAndGain(String command) throws Exception {
        writePrices(PRICES + "0,USD,JPY,150\n");

        draw(command + " prices.csv");

        assertThat(texts())
                .containsSequence("× 0.909091", "× 0.9", "× 1.25")
                .containsSequence("USD", "100 → 102.273")
                .anyMatch(text -> text.matches("gain 2\\.27273? %"))
                .containsSequence("EUR", "90.9091")
                .containsSequence("GBP", "81.8182")
                .contains("JPY");
        assertThat(arrows()).containsExactly("none", "none", "none");
        assertThat(pairLines()).isOne();
    }

    @Test
    void drawsTheBestOfSeveralCycles() throws Exception {
        JsonNode steps = draw("run arbitrage-stale-quotes").get("exchanges");

        List<String> rates =
                texts().stream().filter(text -> text.startsWith("× ")).toList();
        assertThat(rates).hasSameSizeAs(steps);
        for (int i = 0; i < steps.size(); i++) {
            double rate = steps.get(i).get("rate").asDouble();
            assertThat(Double.parseDouble(rates.get(i).substring(2))).isCloseTo(rate, within(rate * 1e-5));
            assertThat(texts()).contains(steps.get(i).get("from").asString());
        }
    }

    /// 102.273 × 0.99³ = 99.2351.
    @Test
    void dashesTheNearestMiss() throws Exception {
        writePrices(PRICES);

        JsonNode report = draw("run arbitrage --script prices.csv --fee 1%");

        assertThat(report.get("nearestMiss").get("factor").asDouble()).isCloseTo(0.992351, within(1e-6));
        assertThat(texts())
                .containsSequence("× 0.9", "× 0.891", "× 1.2375")
                .containsSequence("USD", "100 → 99.2351", "-0.7649 %");
        assertThat(arrows()).hasSize(3).doesNotContain("none");
    }

    @Test
    void drawsThePairsWithTheirRatesIfTheAnswerNamesNoCycle() throws Exception {
        writePrices("0,EUR,USD,1.25\n0,GBP,USD,2.5\n0,EUR,GBP,0.5\n");

        draw("live arbitrage --offline prices.csv");

        assertThat(texts()).containsSequence("1 EUR", "= 0.5 GBP", "= 1.25 USD").containsSequence("1 GBP", "= 2.5 USD");
        assertThat(arrows()).isEmpty();
        assertThat(pairLines()).isEqualTo(3);
    }

    @Test
    void separatesTheTwoArrowsOfOnePair() throws Exception {
        writePrices("0,EUR,USD,1.10\n0,USD,EUR,0.95\n");

        draw("live arbitrage --offline prices.csv");

        assertThat(texts()).containsSequence("USD", "100 → 104.5", "gain 4.5 %");
        assertThat(coordinate("x", "× 1.1") - coordinate("x", "× 0.95")).isGreaterThan(50);
    }

    /// Only ZZZ has many pairs, and the other currencies tie, so their names decide.
    @Test
    void keepsTheCycleAndTheCurrenciesWithTheMostPairs() throws Exception {
        StringBuilder rows = new StringBuilder(PRICES);
        "ABCDEFGHIJKL".chars().forEach(letter -> rows.append("0,AA" + (char) letter + ",ZZZ,2\n"));
        writePrices(rows.toString());

        draw("live arbitrage --offline prices.csv");

        assertThat(texts())
                .filteredOn(text -> text.matches("[A-Z]{3}"))
                .containsExactlyInAnyOrder("USD EUR GBP ZZZ AAA AAB AAC AAD AAE AAF AAG AAH".split(" ", -1));
        assertThat(caption()).contains("12 of 16 currencies");
    }

    @Test
    void drawsALongCycleWholeAndNothingElse() throws Exception {
        StringBuilder rows = new StringBuilder("0,AAA,ZZZ,2\n");
        for (int i = 0; i < 14; i++) {
            rows.append("0,AA" + (char) ('A' + i) + ",AA" + (char) ('A' + (i + 1) % 14) + ",1.01\n");
        }
        writePrices(rows.toString());

        draw("live arbitrage --offline prices.csv --search bellman-ford");

        assertThat(arrows()).hasSize(14);
        assertThat(texts()).doesNotContain("ZZZ");
        assertThat(caption()).contains("14 of 15 currencies").doesNotContain("most pairs");
    }

    /// The bytes of a hash are displayed in reverse order.
    private static String parent(String left, String right) {
        byte[] both = HexFormat.of().parseHex(right + left);
        Bytes.reverse(both);
        byte[] hash = Hashing.sha256()
                .hashBytes(Hashing.sha256().hashBytes(both).asBytes())
                .asBytes();
        Bytes.reverse(hash);
        return HexFormat.of().formatHex(hash);
    }

    private static List<String> levelAbove(List<String> level) {
        return Lists.partition(level, 2).stream()
                .map(pair -> parent(pair.getFirst(), pair.getLast()))
                .toList();
    }

    private static String start(String hash) {
        return hash.substring(0, 6) + "…";
    }

    /// The hashes that the report's table of differences pairs with the path in the tampered block.
    private static List<String> siblings(JsonNode report) {
        List<String> siblings = new ArrayList<>();
        JsonNode rows = report.get("differences");
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).get("field").asString().startsWith("hashed with")) {
                boolean isSame = rows.get(i).get("block").asString().equals("both");
                siblings.add(rows.get(isSame ? i : i + 1).get("value").asString());
            }
        }
        return siblings;
    }

    /// Block 151 has six transactions and a witness commitment, so level 1 has three hashes.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void drawsAPathThatHashesToTheNewRoot(int transaction) throws Exception {
        JsonNode report = draw(REGTEST + "151 --tx " + transaction);

        List<String> old = report.get("transactions").findValuesAsString("txid");
        String hash = report.get("tampering").get("new-txid").asString();
        List<String> path = new ArrayList<>();
        for (String sibling : siblings(report)) {
            int index = transaction >> path.size();
            String name = path.isEmpty() ? "transaction " + transaction : "level " + path.size();
            path.add(name + ": " + start(old.get(index)) + " → " + start(hash));
            boolean isAlone = (index ^ 1) == old.size();
            String box = isAlone ? start(hash) + " again" : "sibling " + start(sibling);
            boolean isRight = coordinate("x", box) > coordinate("x", path.getLast());
            assertThat(isRight).isEqualTo(index % 2 == 0);
            assertThat(texts().get(texts().indexOf(box) + 1).equals("(new coinbase)"))
                    .isEqualTo((index ^ 1) == 0);
            hash = isRight ? parent(hash, sibling) : parent(sibling, hash);
            old = levelAbove(old);
        }
        path.add("merkle root: " + start(old.getFirst()) + " → " + start(hash));
        assertThat(hash)
                .isEqualTo(report.get("tampering").get("new-merkle-root").asString());
        assertThat(texts()).containsSubsequence(path);
        assertThat(coordinate("y", path.get(3))).isLessThan(coordinate("y", path.get(0)));
    }

    /// Each mark is compared with the digits beside it, as a reader would.
    @ParameterizedTest
    @CsvSource({
        "run bitcoin --height 4567, ✓✓✓ ✗✓✓ ✓✗✗",
        "run bitcoin --height 151 --tx 4, ✓✓✓ ✗✓✓ ✓✓✗",
        REGTEST + "4567 --mine, ✓✓✓ ✗✓✓ ✓✓✗",
        "live bitcoin --offline genesis.bin --height 0, ✓✓✓ ✗✓✓ ✓✗✗"
    })
    void marksThreeChecksOfThreeVersions(String command, String marks) throws Exception {
        byte[] withLeadingZeros = BitcoinNetwork.MAIN.genesis().toBytes().toByteArray();
        Files.write(directory.resolve("genesis.bin"), withLeadingZeros);

        JsonNode change = draw(command).get("tampering");

        List<String> cells =
                texts().stream().filter(text -> text.matches("[✓✗] .*")).toList();
        assertThat(String.join("", Lists.transform(cells, cell -> cell.substring(0, 1))))
                .isEqualTo(marks.replace(" ", ""));
        String target = texts().get(texts().indexOf("meet the target") + 1).replace("…?", "");
        List<String> hashes = List.of("old-hash", "old-hash", "new-hash");
        for (int row = 0; row < hashes.size(); row++) {
            String cell = cells.get(3 * row + 1);
            String digits = cell.substring(2).replace("…", "");
            assertThat(change.get(hashes.get(row)).asString()).startsWith(digits);
            assertThat(digits).hasSameSizeAs(target);
            assertThat(new BigInteger(digits, 16).compareTo(new BigInteger(target, 16)))
                    .isEqualTo(cell.startsWith("✓") ? -1 : 1);
        }
    }

    @Test
    void speaksOfTheLinkOfTheNextBlockOnlyIfItHasSeenThatBlock() throws Exception {
        Files.write(
                directory.resolve("genesis.bin"),
                BitcoinNetwork.MAIN.genesis().toBytes().toByteArray());

        draw("live bitcoin --offline genesis.bin --height 0");
        assertThat(texts()).doesNotContain("block link to");

        draw("run bitcoin --height 151");
        assertThat(texts()).contains("block link to");
    }

    @ParameterizedTest
    @ValueSource(strings = {"arbitrage", "chord", "gossip"})
    @Tag("proof")
    void namesTheFailedCheckInEachFigureOfAPage(String lab) throws IOException {
        Shell.in(directory)
                .run("run", lab, "--set", "expect=[{at: end, metric: messages.sent, max: 0}]", "--html", "page.html")
                .assertSays(ExitCode.FAILED);

        String[] parts = Files.readString(directory.resolve("page.html")).split("<figure>", -1);
        assertThat(List.of(parts).subList(1, parts.length))
                .isNotEmpty()
                .allMatch(part -> part.substring(0, part.indexOf("</figure>")).contains(" fails at "));
    }

    /// The nodes of this scenario accept what dsim rejects.
    @Test
    void showsDsimsValidationWhateverThePeerSays() throws Exception {
        JsonNode steps =
                draw("run bitcoin-tampered-unvalidated").get("tampering").get("steps");

        assertThat(caption()).contains(steps.get(steps.size() - 1).get("reject").asString());
    }

    @ParameterizedTest
    @CsvSource({
        "run arbitrage, Currencies and exchange rates, false",
        "run arbitrage --fee 1%, Currencies and exchange rates, true",
        "run bitcoin, From the changed payee to the checks of the block, false"
    })
    void putsTheFigureBelowThePlayerUnlessItIsAnExercisesWorking(String command, String title, boolean isExercise)
            throws IOException {
        Shell.in(directory).run((command + " --html page.html").split(" ", -1));

        String page = Files.readString(directory.resolve("page.html"));
        assertThat(page.indexOf("<figure>") < page.indexOf("class=\"spacetime\""))
                .isEqualTo(isExercise);
        assertThat(page).contains("<title id=\"figure-1-title\">" + title + "</title>");
    }

    /// `-Dgolden.renew=true` updates the pictures.
    @ParameterizedTest
    @CsvSource({
        "run arbitrage-bellman-ford --script prices.csv, cycle.svg, arbitrage.md",
        "run bitcoin-lab --height 151 --tx 4, block.svg, bitcoin.md"
    })
    void writesThePicturesOfTheLabs(String run, String name, String page) throws IOException {
        String command = run + " --svg " + name;
        Path picture = Path.of("../algorithms/docs", name);
        writePrices(PRICES);

        Shell.in(directory).run(command.split(" ", -1)).assertSays(ExitCode.OK);

        if (Boolean.getBoolean("golden.renew")) {
            Files.write(picture, Files.readAllBytes(directory.resolve(name)));
        }
        assertThat(Files.readString(picture.resolveSibling(page))).contains("dsim " + command, "(" + name + ")");
        assertThat(Files.readString(picture.resolveSibling("arbitrage.md"))).contains(PRICES);
        assertThat(Files.readString(picture))
                .as("-Dgolden.renew=true updates it")
                .isEqualTo(Files.readString(directory.resolve(name)));
    }
}
