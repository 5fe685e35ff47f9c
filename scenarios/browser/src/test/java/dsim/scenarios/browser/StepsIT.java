package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/// Steps through the labs as a lecturer would.
class StepsIT extends WithVisitor {

    private static final String RING = "run ring-process-five-starts";

    @Test
    void theCaptionsOfTheRingElectionAreItsNarration() throws IOException, InterruptedException {
        visitor.open(RING + " --narrate --brief");
        List<String> narration = Pattern.compile("(?m)^ +\\d\\.\\d{3} s  (\\S.*)")
                .matcher(visitor.printed())
                .results()
                .map(line -> line.group(1))
                .toList();

        assertEquals(18, narration.size()); // the start, two laps of eight messages, and the new coordinator
        List<String> steps = captions(Keys.RIGHT, 20); // two sketches give the reasons
        assertEquals(
                narration,
                steps.stream()
                        .filter(step -> !step.matches("(p5 gives way|p8 wins).*"))
                        .toList());
        visitor.click("Next ›");
        assertEquals(steps.reversed(), captions(Keys.LEFT, 20));
        visitor.click("Back");
        visitor.sees("drawn().nanos === 0");
    }

    @Test
    void aPresenterStepsInFullScreen() throws IOException, InterruptedException {
        visitor.open(RING);
        visitor.click("Play");

        visitor.click("Full screen");
        visitor.sees("document.fullscreenElement === $('.player') && !drawn().isPlaying && !$('.story').offsetHeight");
        captions(Keys.PAGE_DOWN, 5);
        visitor.press(Keys.PAGE_UP);

        assertEquals(
                "p7->p8 Election#1,up: (5, 6, 7)",
                visitor.read("drawn().messages.map(each => [each.identity, each.content.at(-1)])"));
        visitor.press("f");
        visitor.sees("!document.fullscreenElement");
    }

    /// The first round reaches USD from GBP with −ln(1.25), and then EUR from USD with ln(1.1) more.
    @Test
    void bellmanFordShowsTheDistancesOfEachRound() throws IOException, InterruptedException {
        String distances = "drawn().marks.filter(each => each.look.isOnRing).map(each => each.look.label)";
        visitor.open("run arbitrage-bellman-ford");

        stepUntil("drawn().caption.startsWith('round 1')");
        assertEquals("EUR -0.12783,GBP 0.00000,USD -0.22314", visitor.read(distances));
        visitor.press(Keys.LEFT);
        assertEquals("EUR 0,GBP 0,USD 0", visitor.read(distances));
    }

    @Test
    void aLookupGrowsHopByHop() throws IOException, InterruptedException {
        visitor.open("run chord-paper-ring");

        visitor.click("the lookup of");

        for (int stops = 2; stops <= 4; stops++) {
            visitor.press(Keys.RIGHT);
            assertEquals(stops, visitor.number("drawn().marks[0].look.path.length"));
        }
    }

    @Test
    void aTamperedBlockBreaksItsRootAndThenItsLink() throws IOException, InterruptedException {
        String broken = "drawn().cards.map(each => +Boolean(each.isWrong)).join('')";
        visitor.open("run bitcoin-lab");

        for (String cards : List.of("000", "010", "011")) {
            stepUntil(broken + " === '" + cards + "'");
            assertEquals(cards, visitor.read(broken));
        }
    }

    @Test
    void aDownloadBeginsWithItsFirstBlock() throws IOException, InterruptedException {
        visitor.open("run torrent-server-against-peers --set nodes.peer.count=2 --set nodes.client.count=1");
        stepUntil("drawn().caption.startsWith('client1')");

        assertEquals("Piece,piece: 0,begin: 0", visitor.read("drawn().messages[0].content.slice(0, 3)"));
    }

    @Test
    void aTypeOfMessageHasTheSameMarkOnEveryPage() throws IOException, InterruptedException {
        String election = "drawn().messages.find(each => each.identity.includes(' Election#'))";
        visitor.open(RING);
        stepUntil(election);
        String look = visitor.read(election + ".look");

        visitor.open("run gcd-birthday-election");
        stepUntil(election);

        assertEquals(look, visitor.read(election + ".look"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gossip-lab                   | has joined; originates; duplicate; crashes; first reply; second reply; third reply; declares; removes
            chord-lab                    | joins; has fingers; moves from; hop 1; hop 2; owns
            torrent-server-against-peers | rarest first; chokes peer; optimistic unchoke; last peer; last client
            cristian-lab                 | asks; reply; fastest; T + RTT/2; remaining error; corrects
            bully-coordinator-collapses  | crashes; ELECTION; OK; p9 times out; p9 is the new coordinator
            bully-leader-crash           | crashes; ELECTION; OK; p6 times out; p6 is the new coordinator
            """)
    void aLabMakesItsPointsWithinThirtyPresses(String lab, String points) throws IOException, InterruptedException {
        visitor.open("run " + lab);

        String lesson = String.join("\n ", captions(Keys.RIGHT, 30));

        int position = 0;
        for (String point : Splitter.on("; ").split(points)) {
            position = lesson.indexOf(" " + point, position);
            assertTrue(position >= 0, point + " is missing in:\n" + lesson);
        }
    }

    /// Two devices make eight attempts of three steps each, and then explain and make their corrections in four steps.
    @Test
    void everyStepStaysReachable() throws IOException, InterruptedException {
        visitor.open("run cristian-lab");
        visitor.press("e");

        int messages = 0;
        for (int step = 0; step < 2 * (8 * 3 + 4); step++) {
            visitor.press(Keys.RIGHT);
            assertEquals(step, visitor.number("drawn().step"));
            messages += (int) visitor.number("drawn().messages.length");
        }
        assertEquals(2 * 8 * 3, messages);
        visitor.find(".controls [type=checkbox]").click();
        visitor.press(Keys.LEFT.toString().repeat(12));
        assertEquals(0, visitor.number("drawn().step"));
    }

    @Test
    void nothingBeforeAFailureIsFolded() throws IOException, InterruptedException {
        visitor.open("run bully-leader-crash --seed 4 --loss 30%");

        visitor.press("r" + Keys.RIGHT.toString().repeat(60));

        assertEquals(59, visitor.number("drawn().step"));
    }

    @Test
    void fullScreenShowsTheQuestionAndOffersTheChapters() throws IOException, InterruptedException {
        visitor.open("run gossip-lab");
        visitor.press("f");
        visitor.sees("$('.topic').offsetHeight > 0 && text('.topic').startsWith('A peer crashes.')");

        visitor.all(".chapters option").stream()
                .filter(option -> option.getText().contains("crashes"))
                .findFirst()
                .orElseThrow()
                .click();
        visitor.press(Keys.RIGHT);

        assertEquals("85000000000,peer3 crashes", visitor.read("[drawn().nanos, drawn().caption]"));
    }

    @Test
    void aStepShowsItsOwnPartOfAnInstant() throws IOException, InterruptedException {
        String linksAndMessages =
                "[drawn().links.filter(([node]) => node === 'peer1').length, drawn().messages.length]";
        visitor.open("run gossip-lab");
        visitor.press("e");

        for (String seed : List.of("seed3", "seed2")) {
            stepUntil("drawn().caption === 'peer1 registers with " + seed + "'");
            assertEquals(
                    "peer1->" + seed + " Register#1", visitor.read("drawn().messages.find(each => each.box).identity"));
        }
        visitor.press("e");
        stepUntil("drawn().caption.includes('third reply')");
        assertEquals("9,0", visitor.read(linksAndMessages));
        visitor.press(Keys.RIGHT);
        assertEquals("8,2", visitor.read(linksAndMessages));
    }

    @Test
    void anUnfilledFingerNamesNoMember() throws IOException, InterruptedException {
        String lastFinger = "drawn().nodes[drawn().caption[1] - 1].look.tables[0].rows.at(-1).slice(-2)";
        visitor.open("run chord-lab");

        visitor.press(Keys.RIGHT);
        assertEquals("191,this node", visitor.read(lastFinger));
        stepUntil("drawn().caption.startsWith('n3 joins')");
        assertEquals("?,not known", visitor.read(lastFinger));
    }

    @Test
    void aDetectorCountsFinds() throws IOException, InterruptedException {
        visitor.open("run arbitrage-bellman-ford");

        captions(Keys.RIGHT, 15);

        assertEquals(
                "1 find",
                visitor.read("drawn().nodes.find(node => node.name === 'detector').look.label.split(',')[0]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {RING, "run chord-lab"})
    void aCorrectRunHasNothingRed(String command) throws IOException, InterruptedException {
        visitor.open(command);

        for (int step = 0; step < 20; step++) {
            visitor.press(Keys.RIGHT);
            assertEquals(0, visitor.number("drawn().nodes.filter(node => node.look.isWrong).length"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip-lab", "chord-lab", "bitcoin-lab"})
    void aBoxOnAPhoneHidesNoNodeAndShowsNoInternals(String lab) throws IOException, InterruptedException {
        visitor.open("run " + lab);
        visitor.resize(360);

        for (int step = 0; step < 18; step++) {
            visitor.press(Keys.RIGHT);
            assertEquals("", visitor.read("""
                    drawn().messages.filter(({box, content}, i) => /flaw|call:|body:/.test(content) || (box
                        ? drawn().nodes.some(({point: [x, y]}) => Math.abs(x - box.x) < box.half && Math.abs(y - box.y) < box.high)
                        : i === 0 && !text('.contents').includes(content[0]))).map(each => each.identity)"""));
        }
    }

    @Test
    void aPrintedPageIncludesThePicture() throws IOException, InterruptedException {
        visitor.open(RING);

        visitor.useMedium("print");
        String shown = visitor.read("[$('.stage').offsetHeight > 100, $('.controls').offsetHeight]");
        visitor.useMedium("screen");

        assertEquals("true,0", shown);
    }

    private List<String> captions(Keys key, int count) {
        return Stream.generate(() -> {
                    visitor.press(key);
                    return visitor.read("drawn().caption");
                })
                .limit(count)
                .toList();
    }

    private void stepUntil(String condition) {
        for (int step = 0; step < 50 && visitor.read("!(" + condition + ")").equals("true"); step++) {
            visitor.press(Keys.RIGHT);
        }
    }
}
