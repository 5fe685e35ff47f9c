package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.testkit.SampleOf;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clicks the controls of the player, while it plays and while it pauses.
class ControlsIT extends WithVisitor {

    private static final String NOW = "drawn().nanos";
    private static final String NEXT_CHAPTER = "[aria-label='Next chapter']";

    /// At the lowest speed, the film does not reach a chapter by itself while the test looks.
    private void open(String lab) throws Exception {
        visitor.open("run " + lab);
        visitor.find("option[value='0.05']").click();
    }

    private boolean plays() {
        return visitor.read("drawn().isPlaying").equals("true");
    }

    private void setPlaying(boolean wanted) {
        if (plays() != wanted) {
            visitor.find(".toggle").click();
        }
        assertEquals(wanted, plays());
    }

    @Test
    void theDaemonIsLabelled() throws Exception {
        open("gcd");
        visitor.find(".track input").click();

        assertEquals("the GCD", visitor.read("drawn().nodes.find(node => node.name === 'g').written"));
    }

    @Test
    void thePagesOfStudiesAreNotLaidOutForATerminal() throws Exception {
        visitor.open("measure elections ring-leader-crash --sizes 4,8 --seeds 1..2");
        assertEquals("FIGURE", visitor.read("$('h1 + *').tagName"));

        visitor.open("measure alpha --sizes 21,100");
        assertEquals(
                "true",
                visitor.read("[...$('table').rows].some(row => /\\d\\s±\\s\\d/.test(row.cells[2].textContent))"));
        assertEquals(
                "false", visitor.read("[...$('table').rows].some(row => row.cells[2].textContent.startsWith('±'))"));
    }

    @ParameterizedTest
    @SampleOf(values = @ValueSource(strings = {"uppercase", "bully", "cristian", "berkeley", "ring"}))
    void eachChapterOfAPlayingLabLiesLaterUntilTheEnd(String lab) throws Exception {
        open(lab);
        setPlaying(true);

        while (plays()) {
            double before = visitor.number(NOW);
            visitor.find(NEXT_CHAPTER).click();
            assertTrue(visitor.number(NOW) > before || !plays(), "stuck at " + before);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void chaptersAndTheScrubberMoveWithoutStartingOrStopping(boolean isPlaying) throws Exception {
        open("bully-leader-crash");
        setPlaying(isPlaying);

        visitor.find(".track input").click();
        double middle = visitor.number(NOW);
        visitor.find(NEXT_CHAPTER).click();
        double later = visitor.number(NOW);
        visitor.find("[aria-label='Previous chapter']").click();
        double earlier = visitor.number(NOW);
        visitor.find(".story button").click();

        assertTrue(0 < middle && middle < later && earlier < later);
        assertTrue(visitor.number(NOW) < middle);
        assertEquals(isPlaying, plays());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stepsPauseButSettingsDoNot(boolean isPlaying) throws Exception {
        open("berkeley");
        visitor.find(".track input").click();
        setPlaying(isPlaying);

        visitor.find("option[value='0.25']").click();
        visitor.find(".controls [type=checkbox]").click();
        assertEquals(isPlaying, plays());

        for (String button : List.of("Next ›", "‹ Back")) {
            setPlaying(isPlaying);
            visitor.click(button);
            assertEquals("false,true", visitor.read("[drawn().isPlaying, drawn().step >= 0]"));
        }
        setPlaying(isPlaying);
        visitor.click("Full screen");
        visitor.sees("Boolean(document.fullscreenElement) && !drawn().isPlaying");
        visitor.click("Full screen");
        visitor.sees("!document.fullscreenElement");
    }

    @ParameterizedTest
    @SampleOf(values = @ValueSource(strings = {"bully", "cristian", "berkeley", "ring"}))
    void aNodeCanBeClickedBesideASketch(String lab) throws Exception {
        open(lab);
        while (visitor.read("!drawn().sketch").equals("true")) {
            visitor.changes("drawn().step", () -> visitor.click("Next ›"));
        }

        visitor.pointAt("nodes[1]").click().perform();

        assertEquals("1", visitor.read("$('.side select').value"));
        visitor.photograph("sketch-" + lab);
    }
}
