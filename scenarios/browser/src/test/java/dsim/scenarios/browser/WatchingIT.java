package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A visitor with a laptop only presses Play, watches, and clicks the leader.
class WatchingIT extends WithVisitor {

    private static final String LEADER = "nodes.find(node => node.roles.length && !node.outage)";
    private static final String CYCLE = "drawn().marks.find(mark => mark.look.path)?.look";
    private static final String FITS =
            "$('.stage').getBoundingClientRect().top >= 0 && $('.player .controls').getBoundingClientRect().bottom <= innerHeight";

    private void open(String command) throws IOException, InterruptedException {
        visitor.open(command);
        visitor.resize(1366, 768);
    }

    /// Plays to the end at the highest speed, and returns the different values that an expression had in the pictures.
    private String watch(String expression) {
        visitor.read("(window.seen = new Set(), diagrams[0].player.ondraw = () => seen.add(" + expression + "))");
        visitor.press("++++");
        visitor.click("Play");
        visitor.sees("!drawn().isPlaying");
        return visitor.read("[...seen].filter(Boolean).join(';').replace(/\\s/g, ' ')");
    }

    private void clickLeader() {
        visitor.changes(
                "text('.what-if code')", () -> visitor.pointAt(LEADER).click().perform());
    }

    @Test
    void theOpeningElectionRecoversFromTheFirstClick() throws IOException, InterruptedException {
        open("playground");
        watch("''");
        String crashed = visitor.read("drawn()." + LEADER + ".name");

        clickLeader();

        assertEquals("verdict good", visitor.read("$('.verdict').className"));
        watch("''");
        assertNotEquals(crashed, visitor.read("drawn()." + LEADER + ".name"));
        assertEquals(1, visitor.number("drawn().nodes.filter(node => node.outage).length"));
        assertEquals(0, visitor.number("drawn().messages.filter(message => message.isLost).length"));
        assertEquals("true", visitor.read("drawn().caption.includes(drawn()." + LEADER + ".name)"));
        assertEquals("false", visitor.read("text('.caption').includes('lost')"));
        visitor.photograph("first-click");
        assertEquals("true", visitor.read(FITS));
    }

    /// The scenario plans 30 s, so both crashes come after its end.
    @Test
    void aClickAtTheVeryEndLengthensTheRun() throws IOException, InterruptedException {
        open("playground");

        for (int crashes = 1; crashes <= 2; crashes++) {
            visitor.read("(diagrams[0].player.pause(), diagrams[0].player.seek(Infinity))");
            assertEquals(30 * crashes, visitor.number("drawn().nanos / 1e9"), 0.001);
            clickLeader();

            assertEquals("verdict good", visitor.read("$('.verdict').className"));
            visitor.sees("drawn().nodes.filter(node => node.outage).length === " + crashes);
        }
        visitor.photograph("late-clicks");
        assertEquals("true", visitor.read(FITS));
    }

    /// Chang and Roberts assume that no node crashes.
    @Test
    void thePictureAndItsButtonsStayOnTheScreenAfterAFailure() throws IOException, InterruptedException {
        open("playground");
        visitor.find("option[value=chang-roberts-all-start]").click();
        visitor.sees("text('h1').startsWith('chang')");
        watch("''");

        clickLeader();

        visitor.photograph("failed-click");
        assertEquals("verdict bad", visitor.read("$('.verdict').className"));
        assertEquals("true", visitor.read(FITS));
    }

    /// A round trip gains its three spans one by one, and a changed output spreads over four rows.
    @ParameterizedTest
    @CsvSource({"cristian-lab, spans, 1;2;3", "bitcoin-lab, table.rows, 1;2;3;4"})
    void playShowsEveryStageOfASketch(String lab, String parts, String counts)
            throws IOException, InterruptedException {
        open("run " + lab);

        assertEquals(counts, watch("drawn().sketch?." + parts + ".length"));
        assertEquals("undefined", visitor.read("drawn().sketch"));
    }

    /// The fifth peer knows four others, its message reaches all ten peers, and the crashed peer misses three replies.
    @Test
    void gossipShowsAJoinAMessageAndAReportWithinAMinute() throws IOException, InterruptedException {
        open("run gossip-lab");
        visitor.read("(window.dwelt = new Map(), window.tables = new Set())");

        String captions = watch(
                "drawn().step >= 0 && (tables.add(drawn().sketch?.table), dwelt.set(drawn().step, drawn().caption), drawn().caption)");

        String rows = "[...tables].filter(Boolean).map(table => table.rows)";
        assertEquals("4,4,4,10", visitor.read(rows + ".slice(0, 4).map(rows => rows.length)"));
        assertEquals("peer3,1,peer3,2,peer3,3", visitor.read(rows + ".slice(4).map(rows => rows[0])"));
        assertTrue(captions.contains("declares peer3"), captions);
        double millis = visitor.number(
                "[...dwelt.values()].reduce((sum, text) => sum + 1000 + 30 * text.length, drawn().length)");
        assertTrue(millis < 60_000, millis + " ms");
    }

    /// However busy the machine is, a frame counts as at most 100 ms, which is 1.6 s at this speed. Reading this step
    /// takes longer.
    @Test
    void playDwellsOnASketch() throws IOException, InterruptedException {
        open("run cristian-lab");
        visitor.read(
                "(window.shown = [], diagrams[0].player.ondraw = () => drawn().sketch && shown.push(drawn().step))");

        visitor.press("+++ ");

        visitor.sees("shown.length > 1");
        assertEquals(visitor.read("shown[0]"), visitor.read("shown[1]"));
    }

    /// The script's four cycles last 1 s, 80 ms, 500 ms and 400 ms, and the line takes 150 ms. The detector is down
    /// during the third cycle, which ends at 7 s.
    @Test
    void aCycleIsProfitableOnlyWhileItPaysOnTheExchange() throws IOException, InterruptedException {
        String outcome = "drawn().caption.match(/in time|too late|missed/)?.[0]";
        open("run arbitrage-slow-line");

        assertEquals(
                "in time 2150;too late 4150;missed 7000;in time 10150",
                watch("drawn().step >= 0 && " + outcome + "?.concat(' ', Math.round(drawn().nanos / 1e6))"));
        assertEquals(
                "2.2,2.99,10.39",
                visitor.read(
                        "[1, 2.2, 2.99, 3.01, 4.16, 7.1, 10.39, 10.41].filter(at => (diagrams[0].player.seek(at * 1e9), /profitable/.test("
                                + CYCLE + "?.group)))"));
        visitor.click("too late");
        visitor.photograph("too-late");
    }

    @Test
    void anOrdinaryMarketShowsItsNearestMissInTheRingAndInTheFirstFigure() throws IOException, InterruptedException {
        open("run arbitrage-slow-line --fee 2% --set expect=[]");
        visitor.photograph("ordinary-market");

        assertEquals("DIV", visitor.read("$('figure, .spacetime').tagName"));
        assertEquals("true", visitor.read("text('figcaption').includes('USD → BTC → ETH → USD')"));
        assertEquals("true", visitor.read("text('figure ~ figure figcaption').includes('6.25')"), "1 / 0.98³ = 1.0625");
        watch("''");
        visitor.photograph("nearest-miss");
        assertEquals(
                100 * (2530 / 0.0501 / 50010 * Math.pow(0.98, 3) - 1),
                visitor.number("parseFloat(" + CYCLE + ".label)"),
                0.005);
    }
}
