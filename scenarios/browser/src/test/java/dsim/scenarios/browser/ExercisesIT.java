package dsim.scenarios.browser;

import static dsim.scenarios.browser.Visitor.DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.registry.Labs;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/// Types exercises into the playground, and compares the page with the command line.
class ExercisesIT extends WithVisitor {

    private static final String ANSWER =
            "[...document.querySelectorAll('.answer')].map(each => each.textContent).join()";

    /// The last command under "Reproduce".
    private static final String COMMAND = """
        [...document.querySelectorAll('h2')].find(each => each.textContent === 'Reproduce')
            .nextElementSibling.textContent.split('\\n').at(-1).replace(/^(\\S*dsim|'[^']*dsim') /, 'dsim ')""";

    /// The title, the answer, and the working with the digest.
    private static final String REPORT = """
        [...document.querySelectorAll('h1, h2, .verdict, .answer, dl, table')]
            .filter(each => !each.closest('.spacetime, .live')).map(each => each.textContent).join('\\n')""";

    private static String field(String option) {
        return "[name=\"" + option + "\"]";
    }

    private String valueOf(String option) {
        return visitor.read("$('" + field(option) + "').value");
    }

    private void openLab(String scenario) throws IOException, InterruptedException {
        visitor.open("playground");
        visitor.resize(1280, 800);
        choose(scenario);
    }

    private void choose(String scenario) {
        visitor.find("option[value=" + scenario + "]").click();
        visitor.sees("text('h1').startsWith('" + scenario + "')");
    }

    private void apply() {
        visitor.changes("text('.exercise .command')", () -> visitor.click("Apply"));
    }

    @ParameterizedTest
    @SampleOf(csv = @CsvSource(delimiter = '|', textBlock = """
        uppercase-datagram-lost | --text hello --transport tcp --answer-within 1s --service-time 50ms --latency 20ms | HELLO
        gcd-greetings | --nodes m=5 --answer-within 2s --dialect f24 --crash m1@500ms --latency 20ms | m1
        gcd-birthday-election | --identity 40,1234567;3,7654321 --nodes 8 --order largest --answer-within 2s --crash leader@5s | 1234567
        arbitrage-bellman-ford | --fee 0.1% --max-age 3s --latency 20ms | USD
        chord-lab | --bits 7 --ids 16,32,45,80,96,112 --key 42 --starter 80 | 80 → 16 → 32 → 45
        bitcoin-lab | --su-id 1230151 --tx 0 --output 0 --show mined | 151
        gossip-lab | --nodes 5 --messages 2 --gossip-every 2s --liveness-every 20s --misses 2 --attach preferential | 5 peers
        cristian-lab | --clock server=10:54:28.342 --latency 10ms --min-delay 8ms | 10:54:28.352
        berkeley-lab | --clock 13:15:15,13:15:05,13:16:07 | 13:15:29
        bully-coordinator-collapses | --ids 0,1,2,3,4,5,6,7 --starter 4 | p6 leads
        ring-process-five-starts | --ids 3,32,5 --starter 5 --order smallest | p3
        torrent-server-against-peers | --size 1MiB --nodes peer=3;client=3 --piece 256KiB --slots 2 --selection random | 3 of 3 peers
        """))
    void aLabGivesTheReportOfTheCommandLine(String scenario, String options, String result)
            throws IOException, InterruptedException {
        openLab(scenario);
        Lab lab = Labs.withScenario(scenario)
                .or(() -> Labs.withExercise(scenario))
                .orElseThrow();
        assertEquals(
                lab.inputs().stream().map(Input::option).toList(),
                visitor.all(".exercise [name]").stream()
                        .map(each -> each.getDomAttribute("name"))
                        .toList());
        List<String> words = Splitter.on(' ').splitToList(options);
        StringBuilder command = new StringBuilder("run " + scenario);
        for (int i = 0; i < words.size(); i += 2) {
            visitor.type(field(words.get(i)), words.get(i + 1));
            command.append((";" + words.get(i + 1)).replace(";", " " + words.get(i) + " "));
        }

        apply();

        visitor.photograph("exercise-" + scenario);
        String report = visitor.read(REPORT);
        String reproduction = visitor.read(COMMAND);
        assertTrue(report.contains(result), report);
        assertEquals("dsim " + command, visitor.read("text('.exercise .command')"));
        visitor.open(command.toString());
        assertEquals(visitor.read(REPORT), report);
        assertEquals(visitor.read(COMMAND), reproduction);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        time,base,quote,price/0,EUR,USD,1.20/0,GBP,USD,1.25/0,EUR,GBP,0.90 | 6.6667
        ,USD,EUR,GBP/USD,1,0.9,0.8/EUR,1.1,1,0.95/GBP,1.25,1.05,1          | 6.875
        """)
    void pastedRatesAreReadAsAFileIs(String rows, String percent) throws IOException, InterruptedException {
        String table = rows.replace('/', '\n');
        Path file = Files.writeString(Files.createTempFile(directory, "", ".csv"), table);
        openLab("arbitrage-bellman-ford");

        visitor.type(field("--script"), table);
        apply();

        assertTrue(visitor.read(ANSWER).contains(percent), visitor.read(ANSWER));
        assertEquals(0, visitor.number("scrollY"));
        visitor.assertRepeatsTheRun("dsim run arbitrage --script " + file.getFileName());
        visitor.assertRepeatsTheRun(visitor.read("text('.exercise .command')"));
    }

    @Test
    void theMenuBeginsWithTheLabsOfTheReadme() throws IOException, InterruptedException {
        List<String> names = Pattern.compile("(?m)^\\| \\[(.*?)]\\(algorithms/docs/(?!write-your-own)")
                .matcher(Files.readString(Path.of("../README.md")))
                .results()
                .map(row -> row.group(1))
                .toList();

        visitor.open("playground");

        assertEquals(
                names,
                visitor.all("optgroup:first-child option").stream()
                        .map(each -> each.getDomProperty("text"))
                        .toList());
    }

    @Test
    void typedValuesOutlastAnErrorOtherRunsAndAReload() throws IOException, InterruptedException {
        openLab("chord-lab");
        visitor.type(field("--ids"), "0,1,3");
        visitor.type(field("--starter"), "7" + Keys.ENTER);
        visitor.sees("text('.says').includes('--starter 7: no node has this identifier')");

        choose("berkeley-lab");
        choose("chord-lab");
        assertEquals(List.of("0,1,3", "7"), List.of(valueOf("--ids"), valueOf("--starter")));
        visitor.type("[name=fault]", "{at: 3s");
        visitor.reload();
        assertEquals(
                List.of("0,1,3", "7", "{at: 3s"), List.of(valueOf("--ids"), valueOf("--starter"), valueOf("fault")));

        visitor.type(field("--starter"), "3" + Keys.ENTER);
        visitor.sees("text('h1').includes('3 nodes')");
        visitor.changes(DIGEST, () -> visitor.click("Undo"));
        assertEquals("", valueOf("--ids"));
        visitor.changes(DIGEST, () -> visitor.click("Redo"));
        visitor.visit(visitor.read("location.href"));
        assertEquals(List.of("0,1,3", "3"), List.of(valueOf("--ids"), valueOf("--starter")));
    }

    @ParameterizedTest
    @SampleOf(csv = @CsvSource(delimiter = '|', textBlock = """
        berkeley-lab             | --clock | 3:00,3:25,2:50 | {at: 5s, crash: mit}
        ring-process-five-starts | --crash | p8@500ms       | {at: 1010ms, crash: p7}
        """))
    void aFaultCanBeAddedToAnExercise(String scenario, String option, String value, String fault)
            throws IOException, InterruptedException {
        openLab(scenario);
        visitor.type(field(option), value);
        apply();

        visitor.changes(DIGEST, () -> visitor.type("[name=fault]", fault + Keys.ENTER));

        visitor.assertRepeatsTheRun(visitor.read(COMMAND));
    }

    @Test
    void aFaultStaysUntilAFieldReplacesTheNodes() throws IOException, InterruptedException {
        openLab("gcd-birthday-election");
        visitor.changes(DIGEST, () -> visitor.type("[name=fault]", "{at: 5s, crash: student5}" + Keys.ENTER));

        visitor.changes(DIGEST, () -> visitor.type(field("--answer-within"), "700ms" + Keys.ENTER));
        assertTrue(visitor.read("$('details textarea').value").contains("crash: student5"));
        visitor.assertRepeatsTheRun(visitor.read(COMMAND));

        visitor.changes(DIGEST, () -> visitor.type(field("--nodes"), "3" + Keys.ENTER));
        assertFalse(visitor.read("$('details textarea').value").contains("crash: student5"));
        visitor.sees("text('.says').includes('Undo')");
    }

    /// After `--crash` of the starter, another process would start.
    @Test
    void theCommandRepeatsACrashOfTheTextbooksStarter() throws IOException, InterruptedException {
        openLab("bully-coordinator-collapses");

        visitor.changes(DIGEST, () -> visitor.type("[name=fault]", "{at: 1500ms, crash: p5}" + Keys.ENTER));

        visitor.assertRepeatsTheRun(visitor.read(COMMAND));
    }

    @Test
    void theLaterNumberOfNodesWins() throws IOException, InterruptedException {
        openLab("ring-process-five-starts");

        visitor.type("[name=count]", "6" + Keys.ENTER);
        visitor.sees("text('h1').includes('6 nodes')");
        visitor.type(field("--nodes"), "5" + Keys.ENTER);
        visitor.sees("text('h1').includes('5 nodes')");
        visitor.type("[name=count]", "8" + Keys.ENTER);
        visitor.sees("text('h1').includes('8 nodes')");

        assertEquals("", valueOf("--nodes"));
    }

    @Test
    void anEditOfTheTextRemovesTheQuestionAndTheChecksOfTheOriginal() throws IOException, InterruptedException {
        openLab("berkeley-lab");
        visitor.find("summary").click();
        String edited = "# mine\n" + visitor.read("$('textarea').value").replace("+25s", "+5min");

        visitor.type("textarea", edited);
        visitor.changes(DIGEST, () -> visitor.find("details button").click());

        String text = visitor.read("$('textarea').value");
        assertEquals("true", visitor.read("$('.verdict').matches('.good')"));
        assertFalse(visitor.read(ANSWER).contains("On which time do they agree?"));
        assertTrue(text.startsWith("# mine") && text.contains("clocks-agree"), text);
        assertFalse(text.contains("question") || text.contains("as-written"), text);
    }

    @Test
    void theAnswerSaysWhoLeadsAfterTheReadersCrash() throws IOException, InterruptedException {
        openLab("bully-leader-crash");
        visitor.click("p6 leads");

        visitor.changes(DIGEST, () -> visitor.pointAt("nodes[5]").click().perform());

        assertTrue(visitor.read(ANSWER).contains("after the crash of p6, p5 leads"), visitor.read(ANSWER));
    }

    @Test
    void semicolonsMaySeparateTheClocksOfBerkeley() throws IOException, InterruptedException {
        openLab("berkeley-lab");
        visitor.type(field("--clock"), "3:00; 3:25; 2:50");

        apply();

        assertTrue(visitor.read(ANSWER).contains("3:05"), visitor.read(ANSWER));
    }

    @Test
    void anErrorSaysWhatToTypeInsteadOfACommand() throws IOException, InterruptedException {
        openLab("gcd-greetings");

        visitor.type(field("--crash"), "m1" + Keys.ENTER);

        visitor.sees("text('.says').includes('m1@5s under --crash') && !text('.says').includes('dsim')");
    }

    @Test
    void theCommandOfAShrunkFailureFollowsItsSeedAndItsNodes() throws IOException, InterruptedException {
        visitor.open("hunt bully-bug-old-leader --live");

        visitor.changes("text('h1')", () -> visitor.click("Next seed")); // the report of the search has no digest
        visitor.assertRepeatsTheRun(visitor.read(COMMAND));

        visitor.changes(DIGEST, () -> visitor.type("[name=count]", "6" + Keys.ENTER));
        assertTrue(visitor.read("text('h1')").contains("6 nodes"));
        visitor.assertRepeatsTheRun(visitor.read(COMMAND));
    }

    @Test
    void theCommandOfAChangedPageKeepsTheOptionsOfThatPage() throws IOException, InterruptedException {
        visitor.open("run bully-leader-crash --loss 5% --crash p3@2s --live");

        visitor.changes(DIGEST, () -> visitor.click("Next seed"));
        visitor.changes(DIGEST, () -> visitor.type("[name=loss]", "20" + Keys.ENTER));
        visitor.assertRepeatsTheRun(visitor.read(COMMAND));

        visitor.changes(DIGEST, () -> visitor.type("[name=fault]", "{at: 12s, crash: p2}" + Keys.ENTER));
        visitor.assertRepeatsTheRun(visitor.read(COMMAND));

        visitor.changes(DIGEST, () -> visitor.click("crash: p3"));
        visitor.assertRepeatsTheRun(visitor.read(COMMAND));
    }
}
