package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Steps through the labs as a lecturer would. */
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
        assertEquals(narration, captions(Keys.RIGHT, 18));
        visitor.click("Next ›");
        assertEquals(Lists.reverse(narration), captions(Keys.LEFT, 18));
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

    /** The first round reaches USD from GBP with −ln(1.25), and then EUR from USD with ln(1.1) more. */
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
