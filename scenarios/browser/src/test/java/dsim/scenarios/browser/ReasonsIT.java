package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/// The steps of a lab say why a node acts.
class ReasonsIT extends WithVisitor {

    private static final String ROWS = "drawn().sketch.table.rows";

    /// The request takes 10 ms and the reply 90 ms, so half of the round trip is 40 ms too little.
    @Test
    void anExchangeIsDrawnWithItsRealDelays() throws IOException, InterruptedException {
        visitor.open("run clocks-asymmetric-link");

        reach("drawn().sketch?.spans.length === 3", 7);

        assertEquals("T = 00:00:00.0100", visitor.read("drawn().sketch.answer"));
        assertEquals(
                "0,100,10,60,100,60",
                visitor.read(
                        "drawn().sketch.spans.flatMap(span => [span.from, span.to]).map(at => Math.round(100 * at))"));
        assertEquals("100.0,50.0,−40.0", visitor.read("drawn().sketch.spans.map(span => span.label.split(/\\s/)[2])"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run cristian-lab", "run cristian-lab --loss 20% --seed 3"})
    void aClockKeepsTheSketchedErrorWithinEightSteps(String command) throws IOException, InterruptedException {
        visitor.open(command);
        reach("drawn().sketch?.spans.length === 3", 7);
        String client = visitor.read("drawn().sketch.client");
        String error = visitor.read("drawn().sketch.spans[2].label");

        visitor.press(Keys.RIGHT);

        assertEquals(
                error,
                "error = " + visitor.read("drawn().nodes.find(node => node.name === '" + client + "').look.label"));
    }

    /// Before peer5 joins, peer1 has links to the three others, and peer4 has a second link.
    @ParameterizedTest
    @CsvSource({"run gossip-lab, 3221", "run gossip-lab --set nodes.peer.params.dialect=handout, ????"})
    void aNewcomerLinksToTheMarkedHalf(String command, String degrees) throws IOException, InterruptedException {
        visitor.open(command);

        reach("drawn().sketch", 10);
        assertEquals("peer,seed2,seed3", visitor.read("[...drawn().sketch.table.headings].sort()"));
        visitor.press(Keys.RIGHT);
        assertEquals(degrees, visitor.read(ROWS + ".map(row => row[1]).join('')"));
        visitor.press(Keys.RIGHT);
        assertEquals("0,1", visitor.read("drawn().sketch.marked"));
        String chosen = visitor.read(ROWS + ".slice(0, 2).map(row => row[0]).sort()");
        visitor.press(Keys.RIGHT);
        assertEquals(
                chosen,
                visitor.read(
                        "[...new Set(drawn().links.filter(ends => ends.includes('peer5')).flat())].filter(end => end !== 'peer5').sort()"));
    }

    /// With a single transaction, the merkle root is that transaction's hash.
    @Test
    void aChangedOutputSpreadsToTheHashOfItsBlock() throws IOException, InterruptedException {
        String changed = "drawn().sketch?.table.rows.map(row => +(row[1] !== row[2])).join('')";
        visitor.open("run bitcoin-lab");

        reach(changed + " === '1'", 8);
        assertEquals("…111111", visitor.read(ROWS + "[0][2]"));
        reach(changed + " === '11'", 1);
        reach(changed + " === '111'", 1);
        assertEquals(visitor.read(ROWS + "[1].slice(1)"), visitor.read(ROWS + "[2].slice(1)"));
        reach(changed + " === '1110'", 1);
        reach("/rejects.*merkle root/.test(drawn().caption)", 1);
        reach(changed + " === '1111'", 6);
        visitor.sees("drawn().caption.includes('9ff1… > 7fff…')");
        reach("/rejects block " + visitor.read(ROWS + "[3][2]") + ".*target/.test(drawn().caption)", 2);
    }

    /// The ring contains 33, 51 and 78, and each member knows two successors. So 33 knows the owner of 64 without
    /// asking 51.
    @Test
    void aLookupSaysWhyItEndsEarly() throws IOException, InterruptedException {
        visitor.open("run chord-lab");

        reach("/key 64.*[(]33[)].* 51 and 78/.test(drawn().caption)", 30);
    }

    @Test
    void aNewcomerSaysThatItsPeersAreFull() throws IOException, InterruptedException {
        visitor.open("run gossip-lab --attach capped-random --most-links 2 --set expect=[]");

        reach("/chooses 1 of 4.*full/.test(drawn().caption)", 15);
    }

    /// In the paper's figure, node 8 looks up key 54: 8 + 2^5 leads to 42, and 42 + 2^3 leads to 51.
    @Test
    void aHopNamesItsFinger() throws IOException, InterruptedException {
        visitor.open("run chord-paper-ring");

        reach("drawn().caption.includes('to node 42, because finger 6 ')", 30);
        reach("drawn().caption.includes('to node 51, because finger 4 ')", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cristian-lab", "gossip-lab", "bitcoin-lab", "chord-paper-ring"})
    void aLaptopShowsThePictureWithItsButtons(String lab) throws IOException, InterruptedException {
        String fits =
                "$('.stage').getBoundingClientRect().top >= 0 && $('.player .controls').getBoundingClientRect().bottom <= innerHeight";
        visitor.open("run " + lab);

        visitor.resize(1366, 768);
        visitor.sees(fits);
        visitor.resize(1366, 600); // the browser's own bars take the rest
        reach(fits, 1);
    }

    @Test
    void theCounterCountsTheStepsThatTheReaderTakes() throws IOException, InterruptedException {
        String counter = "text('.caption span')";
        visitor.open("run cristian-lab");

        reach("drawn().caption.includes('corrects')", 7);
        assertEquals("step 7 of 13", visitor.read(counter));
        visitor.press("e");
        assertEquals("step 50 of 56", visitor.read(counter));
        visitor.press("r", Keys.RIGHT, Keys.RIGHT, "e");
        assertEquals("a repetition after step 1 of 13", visitor.read(counter));
        visitor.press(Keys.RIGHT);
        assertEquals("step 2 of 13 · 1 repetition skipped", visitor.read(counter));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gossip-lab             | peer3 receives from peer1: 16.127 s:peer1:GOSSIP1
            gossip-lab             | text: 16.127 s:peer1:GOSSIP1
            chord-lab              | key: apple, value: red, version: 12.034 s
            bitcoin-lab            | BlockMessage …df0aad, 1 transaction, 169 bytes;
            arbitrage-bellman-ford | EUR/GBP 0.9 at 0.006 s);
            arbitrage-slow-line    | trading: (BTC/USD, ETH/USD, ETH/BTC);
            arbitrage-slow-line    | finds USD → ETH → BTC → USD, +0.657 %, in time;
            """)
    void aStepShowsRoundNumbersAndNoRawFields(String lab, String words) throws IOException, InterruptedException {
        String texts = "[drawn().caption, ...drawn().messages.map(each => each.content?.join(' ')), ''].join(';')";
        visitor.open("run " + lab);

        reach(texts + ".replace(/\\s/g, ' ').includes('" + words + "')", 30);
    }

    @Test
    void aSelectedNodeReportsInTheWordsOfItsSteps() throws IOException, InterruptedException {
        visitor.open("run cristian-lab");

        visitor.pointAt("nodes.find(node => node.name === 'phone')").click().perform();

        reach("/\\(RTT\\) of 45.8\\sms/.test(text('.state'))", 3);
    }

    @Test
    void theOnlyChartOfAnAlgorithmIsTheFirstFigure() throws IOException, InterruptedException {
        visitor.open("run arbitrage-slow-line");

        assertEquals(
                "true,false",
                visitor.read(
                        "[...document.querySelectorAll('figure')].map(each => /triangle/.test(each.textContent))"));
    }

    @Test
    void theGainOfACycleMakesWayForItsRatesInASmallPicture() throws IOException, InterruptedException {
        String cycle = "drawn().marks.find(mark => mark.labelPoint)";
        visitor.open("run arbitrage-slow-line");
        visitor.resize(1366, 600);
        visitor.sees("$('.stage').offsetHeight < 340");

        reach(cycle, 3);

        assertEquals(-16, visitor.number(cycle + ".labelPoint[1] - " + cycle + ".point[1]"), 8.5);
    }

    /// Steps on until a condition holds, and fails if that takes too many presses.
    private void reach(String condition, int pressesMax) {
        boolean holds = false;
        for (int press = 0; press < pressesMax && !holds; press++) {
            visitor.press(Keys.RIGHT);
            holds = visitor.read("Boolean(" + condition + ")").equals("true");
        }
        assertTrue(holds, () -> condition + " is false at: " + visitor.read("drawn().caption"));
    }
}
