package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A quantity in a short answer has the same value in the details, the JSON, the CSV file and the page.
@Tag("proof")
class OneValueTest {

    private static final Pattern COST = Pattern.compile("(One|[\\d,]+) elections? costs? ([\\d,]+) message");

    @TempDir
    private Path directory;

    /// Use `-Dseed` and `-Dcases` for other and more options.
    private static Stream<Random> draws(int usualCases) {
        return new Random(Long.getLong("seed", 1))
                .longs(Integer.getInteger("cases", usualCases))
                .mapToObj(Random::new);
    }

    private static String oneOf(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    static Stream<String> elections() {
        return draws(12).map(random -> {
            String lab = oneOf(
                    random,
                    "bully-leader-crash",
                    "bully-coordinator-collapses",
                    "ring-leader-crash",
                    "ring-process-five-starts",
                    "chang-roberts-all-start",
                    "gcd-birthday-election");
            String node = lab.startsWith("gcd") ? "student" : "p";
            return "run " + lab + " --seed " + random.nextInt(100_000)
                    + oneOf(random, "", " --loss 0%", " --loss 10%")
                    + oneOf(random, "", " --latency 50ms", " --latency 5ms..300ms")
                    + oneOf(random, "", " --partition " + node + random.nextInt(1, 6) + "@1s+10s")
                    + oneOf(
                            random,
                            "",
                            " --crash " + node + random.nextInt(1, 6) + "@" + random.nextInt(2, 20) + "s+9s");
        });
    }

    @ParameterizedTest
    @MethodSource("elections")
    void electionsAndTheirMessages(String command) throws IOException {
        String brief = run(command + " --brief --html r.html --csv r.csv");
        String details = run(command + " --details");

        JsonNode json = new ObjectMapper().readTree(read("r.json"));
        int elections = json.at("/metrics/election.count/value").asInt();
        int messages = json.at("/metrics/election.messages/value").asInt();
        assertEquals(elections, json.get("elections").size());
        assertEquals(
                messages,
                json.get("elections")
                        .valueStream()
                        .mapToInt(each -> each.at("/messages/value").asInt())
                        .sum());
        assertTrue(read("r.csv").contains("election.count,," + elections + ","));
        assertTrue(read("r.csv").contains("election.messages,," + messages + ","));
        // The short answer of a failure has its causes in place of the cost.
        boolean hasFailed = json.get("verdict").asString().equals("fail");
        for (String text : hasFailed ? List.of(details, read("r.html")) : List.of(brief, details, read("r.html"))) {
            Matcher cost = COST.matcher(text.replaceAll("[\\s\\h]+", " "));
            assertTrue(cost.find(), brief);
            assertEquals(List.of(elections, messages), List.of(count(cost.group(1)), count(cost.group(2))));
        }
    }

    private static int count(String word) {
        return word.equals("One") ? 1 : Integer.parseInt(word.replace(",", ""));
    }

    static Stream<String> overlays() {
        return draws(4).map(random -> {
            int seed = random.nextInt(100_000);
            String rule = "--rules " + oneOf(random, "top-half", "top-half-exclusive", "uniform", "preferential")
                    + " --attractiveness 0 --links " + random.nextInt(1, 4) + " --sizes " + random.nextInt(20, 100);
            return "measure alpha "
                    + oneOf(random, rule, rule, "gossip-lab --attach preferential --sizes " + random.nextInt(6, 13))
                    + " --bootstrap 0 --seeds " + seed + ".." + (seed + 2 * random.nextInt(4));
        });
    }

    @ParameterizedTest
    @MethodSource("overlays")
    void alphaAndItsInterval(String command) throws IOException {
        String brief = run(command + " --brief");
        String details = run(command + " --details --html r.html --csv r.csv");

        Matcher row = Pattern.compile(" {2,}((\\d+\\.\\d\\d)( ± \\S+| \\(\\S+ to \\S+\\))?) +(\\w+)")
                .matcher(brief);
        assertTrue(row.find(), brief);
        JsonNode json = new ObjectMapper().readTree(read("r.json")).at("/overlays/0");
        String shown = "alphaShown";
        assertEquals(Double.parseDouble(row.group(2)), json.path(shown).asDouble(0), 0.0051);
        assertEquals(json.hasNonNull(shown + "Low"), row.group(3) != null);
        if (row.group(3) != null) {
            PrintedAlpha.in(row.group(1)).getFirst().assertIs(json, shown);
        }
        assertEquals(row.group(4), json.get("alphaShownFit").asString());
        assertEquals(json.get(shown).asDouble(), firstAlpha(read("r.csv")), 1e-4);
        assertTrue(details.contains(row.group(1)), details);
        String page = read("r.html");
        assertTrue(
                page.substring(0, page.lastIndexOf("More charts and tables")).contains(">" + row.group(1) + "</td>"));
    }

    private static double firstAlpha(String csv) {
        List<List<String>> rows =
                csv.lines().map(Splitter.onPattern(",(?! )")::splitToList).toList();
        int column = (int)
                rows.get(0).stream().takeWhile(name -> !name.contains("alpha")).count();
        return Double.parseDouble(rows.get(1).get(column));
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file)).replace('\u00a0', ' ');
    }

    private String run(String command) {
        Shell.Said said = Shell.in(directory).run(command.split(" ", -1));
        assertFalse(said.out().isEmpty(), said.err());
        return said.out().replace('\u00a0', ' ');
    }
}
