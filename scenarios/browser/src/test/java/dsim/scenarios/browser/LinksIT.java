package dsim.scenarios.browser;

import static dsim.scenarios.browser.Visitor.DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/// The address of a page leads to the run and the moment on the screen.
class LinksIT extends WithVisitor {

    private static final String LIVE = "run bully-leader-crash --live";
    private static final String MOMENT = "[" + DIGEST + ", drawn().nanos, drawn().step, drawn().isPlaying]";

    /// Changes the run, goes to a step, and returns the address.
    private String linkToAChangedRun() throws IOException, InterruptedException {
        visitor.open(LIVE);
        visitor.changes(DIGEST, () -> visitor.click("Next seed"));
        return addressAfterSteps(4);
    }

    private String addressAfterSteps(int steps) {
        visitor.press(Keys.RIGHT.toString().repeat(steps));
        visitor.sees("location.hash.includes(`at=${drawn().nanos}&step=${drawn().step}&`)");
        return visitor.read("location.href");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run bully-leader-crash", LIVE})
    void aPausedPageOpensAgainAtItsMoment(String command) throws IOException, InterruptedException {
        visitor.open(command);
        String link = addressAfterSteps(4);
        String atStep = visitor.read(MOMENT);

        visitor.click("Play");
        visitor.sees("drawn().step < 0 && !location.hash.includes('at=')");
        visitor.click("Pause");
        visitor.sees("location.hash.includes(`at=${drawn().nanos}&`)");
        String paused = visitor.read(MOMENT);

        visitor.reload();
        assertEquals(paused, visitor.read(MOMENT));
        visitor.changes(MOMENT, () -> visitor.paste(link));
        assertEquals(atStep, visitor.read(MOMENT));
    }

    @Test
    void aShownTimeLeadsAReplayToTheSameState() throws IOException, InterruptedException {
        visitor.open("run bully-leader-crash");
        visitor.click("p6 leads");
        String time = visitor.read("text('.clock').replace(' ', '')");

        visitor.open("replay run-bully-leader-crash.html --until " + time);

        assertEquals("8.578 s,leader", visitor.read("[text('.clock'), drawn().nodes[5].roles]"));
    }

    @Test
    void aCopiedLinkLeadsToTheMomentOfAPlayingRun() throws IOException, InterruptedException {
        linkToAChangedRun();
        visitor.click("Play");

        visitor.changes("text('.says')", () -> visitor.click("Copy link"));
        String copied = visitor.read(MOMENT);
        visitor.find("[name=fault]").sendKeys(Keys.chord(Keys.CONTROL, "v"));
        visitor.visit(visitor.read("$('[name=fault]').value"));

        assertEquals(copied, visitor.read(MOMENT));
    }

    @Test
    void aPastedLinkReplacesTheRunOfTheTab() throws IOException, InterruptedException {
        String link = linkToAChangedRun();
        String linked = visitor.read(MOMENT);
        visitor.changes(DIGEST, () -> visitor.click("Next seed"));

        visitor.changes(DIGEST, () -> visitor.paste(link));

        assertEquals(linked, visitor.read(MOMENT));
    }

    @Test
    void aPageWithoutTheSimulatorSaysThatItsLinkWasCutShort() throws IOException, InterruptedException {
        visitor.open("run bully-leader-crash");
        String link = addressAfterSteps(4);
        assertFalse(visitor.find(".cut-link").isDisplayed());

        visitor.visit(link.substring(0, link.indexOf("&step")));
        assertTrue(visitor.find(".cut-link").isDisplayed());

        visitor.changes(MOMENT, () -> visitor.paste(link));
        assertFalse(visitor.find(".cut-link").isDisplayed());
    }

    @Test
    void aLinkThatWasCutShortSaysSo() throws IOException, InterruptedException {
        String link = linkToAChangedRun();
        String digest = visitor.read(DIGEST);
        int moment = link.indexOf("&at=");

        for (int length : List.of(link.indexOf('#') + 4, link.indexOf('=') + 1, moment - 100, moment - 1, moment + 7)) {
            visitor.visit(link.substring(0, length));

            assertTrue(visitor.read("text('.says pre')").contains("cut short"), "after " + length + " characters");
            assertEquals(length > moment, visitor.read(DIGEST).equals(digest));
        }
    }
}
