package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// Uses every control that changes a run in the browser.
class PlaygroundIT extends WithVisitor {

    private static final String FAULT = "[name=fault]";
    private static final String DIGEST =
            "[...document.querySelectorAll('dt')].find(each => each.textContent === 'digest').nextSibling.textContent";

    @BeforeEach
    void open() throws IOException, InterruptedException {
        visitor.open("playground");
        visitor.find("option[value=bully-leader-crash]").click();
        visitor.sees("text('h1').startsWith('bully-leader-crash')");
    }

    private void seesInScenario(String words) {
        visitor.sees("$('textarea').value.includes('" + words + "')");
    }

    @Test
    void aLaptopShowsThePictureWithItsButtonsBelowALongAnswer() {
        visitor.resize(1366, 768);

        visitor.find("option[value=arbitrage-slow-line]").click();
        visitor.sees("text('h1').startsWith('arbitrage-slow-line')");

        assertEquals(748, visitor.number("$('.player .controls').getBoundingClientRect().bottom + scrollY"), 20);
    }

    @Test
    void thePlayersButtonsStayOnTheScreenAfterSeveralChanges() {
        visitor.resize(1280, 800);

        visitor.changes(DIGEST, () -> visitor.type("[name=loss]", "20" + Keys.ENTER));
        visitor.changes(DIGEST, () -> visitor.type("[name=count]", "9" + Keys.ENTER));
        visitor.changes(DIGEST, () -> visitor.click("Next seed"));

        assertTrue(visitor.number("innerHeight - $('.player .controls').getBoundingClientRect().bottom") >= 0);
    }

    @Test
    void theLabThatIsChosenLastOpensWithItsAnswer() throws IOException {
        visitor.find("option[value=torrent-server-against-peers]").click();
        visitor.find("option[value=cristian-lab]").click();
        visitor.find("option[value=gossip-lab]").click();

        visitor.sees("text('h1').startsWith('gossip-lab')");
        assertEquals("gossip-lab", visitor.read("$('.live select').value"));

        // The unchanged lab has too few peers for an α in its short answer.
        visitor.changes(DIGEST, () -> visitor.type("[name=count]", "12" + Keys.ENTER));
        assertEquals("true", visitor.read("text('.verdict + .answer').includes('α')"));
        visitor.photograph("playground-gossip");
    }

    /// The lab goes on until its task is done, and with many peers that is long after its earliest end at 150 s.
    @Test
    void aRunWithAnUnknownEndShowsTheVirtualTimeThatItHasReached() {
        visitor.find("option[value=gossip-lab]").click();
        visitor.sees("text('h1').startsWith('gossip-lab')");

        visitor.type("[name=count]", "100" + Keys.ENTER);

        visitor.sees("/simulated [0-9.]+ s of virtual time/.test($('.running')?.textContent)");
        visitor.click("Stop");
        visitor.sees("text('.says').includes('Stopped')");
    }

    @Test
    void theMenuListsOtherScenariosBelowTheirAlgorithms() {
        assertEquals("chang-roberts", visitor.read("$('option[value=chang-roberts-all-start]').parentNode.label"));
    }

    @Test
    void aChangedRunHasTheDigestOfTheCommandThatThePageShows() throws IOException, InterruptedException {
        visitor.changes(DIGEST, () -> visitor.type("[name=loss]", "20" + Keys.ENTER));
        visitor.changes(DIGEST, () -> visitor.type("[name=count]", "9" + Keys.ENTER));
        visitor.changes(DIGEST, () -> visitor.click("Next seed"));
        String shown = "[" + DIGEST + ", text('.answer b'), text('.verdict')]";
        String inBrowser = visitor.read(shown);
        String command = visitor.read("text('.what-if code')");

        assertEquals("dsim run bully-leader-crash --loss 20% --nodes 9 --seed 43", command);
        assertEquals(3, visitor.all(".what-if tr").size());
        visitor.open(command.substring("dsim ".length()));
        assertEquals(inBrowser, visitor.read(shown));
    }

    @Test
    void aPageKeepsItsWrittenAnswerUntilTheReaderChangesTheRun() throws IOException, InterruptedException {
        String answer = "[...document.querySelectorAll('.verdict, .answer')].map(each => each.textContent).join()";
        for (String run : List.of("run gossip --nodes 4", "run bully-leader-crash --partition p1,p2@10s+20s")) {
            visitor.open(run);
            String written = visitor.read(answer);

            visitor.open(run + " --live");
            assertEquals(written, visitor.read(answer));

            visitor.changes(answer, () -> visitor.type("[name=loss]", "20" + Keys.ENTER));
            visitor.changes(DIGEST, () -> visitor.click("Undo"));
            assertEquals(written, visitor.read(answer));
        }
    }

    @Test
    void aLabIsComparedByItsOwnNumber() throws IOException, InterruptedException {
        visitor.open("run berkeley-lab --live");

        visitor.changes(DIGEST, () -> visitor.type("[name=loss]", "20" + Keys.ENTER));

        assertEquals("clock.skew", visitor.read("text('.what-if th:nth-child(4)')"));
        assertEquals(16, visitor.number("parseFloat(text('.what-if td:nth-child(4)'))"));
    }

    @Test
    void aClickLeavesThePlannedRestartToItsNode() {
        visitor.click("p6 leads");

        visitor.changes(DIGEST, () -> visitor.pointAt("nodes[5]").click().perform());

        visitor.sees("drawn().nodes[5].outage === 'down'");
        visitor.click("restarts");
        assertEquals(
                "25000000000,down,", visitor.read("[drawn().nanos, drawn().nodes[5].outage, drawn().nodes[6].outage]"));
    }

    /// The longer run has more texts than a page keeps. A missing text must not count as a changed message.
    @Test
    void aLateFaultChangesNoEarlierMessageOfALargeRun() {
        visitor.find("option[value=chord-lab]").click();
        visitor.sees("text('h1').startsWith('chord-lab')");

        visitor.type(FAULT, "{at: 5min, crash: n2}");
        visitor.changes(DIGEST, () -> visitor.click("Add fault"));

        assertEquals(0, visitor.all(".says button").size());
    }

    @Test
    void saysThatOnlyAShiftClickShowsANode() {
        visitor.sees("text('.side option').startsWith('Shift-click')");
    }

    @Test
    void everyFieldTakesEveryCharacter() {
        StringBuilder printable = new StringBuilder();
        for (char each = '~'; each >= ' '; each--) {
            printable.append(each);
        }
        visitor.find("summary").click();

        for (String field : List.of(FAULT, "textarea", "[type=search]", "[name=seed]")) {
            visitor.type(field, printable.toString());
            visitor.press(Keys.LEFT, Keys.DELETE);

            assertEquals(printable.toString().strip(), visitor.read("$('" + field + "').value"));
        }
        visitor.read("localStorage.clear()"); // the draft would outlast this test
    }

    @Test
    void aTypedFaultCanBeUndoneSavedSharedAndRemoved() throws IOException {
        String original = visitor.read(DIGEST);

        visitor.type(FAULT, "{at: 12s, crash: p6}");
        visitor.changes(DIGEST, () -> visitor.click("Add fault"));
        String changed = visitor.read(DIGEST);
        visitor.changes("visible().from", () -> visitor.click("First difference"));
        visitor.changes(DIGEST, () -> visitor.click("Undo"));
        assertEquals(original, visitor.read(DIGEST));
        visitor.changes(DIGEST, () -> visitor.click("Redo"));
        assertTrue(Files.readString(visitor.save(visitor.button("Save scenario"), "yaml"))
                .contains("crash: p6"));
        assertTrue(Files.readString(visitor.save(visitor.find("figure [data-save=svg]"), "svg"))
                .contains("p6"));
        visitor.changes("text('.says')", () -> visitor.click("Copy link"));
        visitor.find(FAULT).sendKeys(Keys.chord(Keys.CONTROL, "v"));
        visitor.visit(visitor.read("$('" + FAULT + "').value"));
        assertEquals(changed, visitor.read(DIGEST));
        visitor.changes(DIGEST, () -> visitor.click("crash: p6"));
        assertEquals(original, visitor.read(DIGEST));
    }

    @Test
    void theSeedTheScenarioAndItsTextCanBeChanged() {
        visitor.type("[name=seed]", "41" + Keys.ENTER);
        visitor.sees("text('h1').includes('seed 41')");
        visitor.click("Next seed");
        visitor.sees("text('h1').includes('seed 42')");
        visitor.find("option[value=ring-leader-crash]").click();
        visitor.sees("text('h1').startsWith('ring-leader-crash')");

        visitor.find("summary").click();
        visitor.type("textarea", "stop: {at: 60s}\nnodes: {p: {run: bully, count: 3}}\nchaos: {to: 30s}");
        visitor.find("details button").click();
        visitor.sees("text('h1').includes('3 nodes')");
        visitor.click("List random faults");
        seesInScenario("faults:");

        visitor.type("textarea", "stop: {at: 1000h}\nnodes: {p: {run: bully, count: 9}}");
        visitor.find("textarea").sendKeys(Keys.chord(Keys.CONTROL, Keys.ENTER));
        visitor.click("Stop");
        visitor.sees("text('.problem').includes('Stopped')");
        visitor.changes(DIGEST, () -> visitor.click("Next seed"));
    }

    @Test
    void clicksInThePlayerAddFaults() {
        visitor.click("p7 crashes");
        visitor.pointAt("nodes[0]").click().perform();
        seesInScenario("crash: p1");

        visitor.pointAt("nodes[1]")
                .keyDown(Keys.SHIFT)
                .click()
                .keyUp(Keys.SHIFT)
                .perform();
        visitor.sees("text('.side').includes('Its variables') && !$('textarea').value.includes('crash: p2')");
        visitor.click("Crash it now");
        seesInScenario("crash: p2");
        visitor.click("»");
        visitor.click("Restart it now");
        seesInScenario("restart: p2");
        visitor.sees("drawn().nodes[1].outage === ''");

        String inFlight = "messages.find(each => each.point && !each.isLost && each.share > 0.3 && each.share < 0.7)";
        visitor.type("[type=search]", "type:Election" + Keys.ENTER);
        for (int step = 0; step < 50 && visitor.read("!drawn()." + inFlight).equals("true"); step++) {
            visitor.press("j");
        }
        visitor.pointAt(inFlight).click().perform();
        seesInScenario("lose:");
    }

    @Test
    void theButtonsOfASelectedMessageAddFaults() {
        visitor.type("[type=search]", "type:Election from:p1" + Keys.ENTER);

        visitor.click("Delay it");
        seesInScenario("delay:");
        visitor.click("Lose this message");
        seesInScenario("lose: p1->");
        visitor.click("Crash p1 now");
        seesInScenario("crash: p1");
    }
}
