package dsim.scenarios.browser;

import static dsim.scenarios.browser.Visitor.DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// The playground keeps what its reader has run, also in another lab and after the tab was closed.
class StoredWorkIT extends WithVisitor {

    private static final String TEXT = "$('details textarea').value";
    private static final String MINE = "# mine\nseed: 3 # lucky\nstop: {at: 9s}\nnodes: {p: {run: bully, count: 3}}";
    private static final String FIRST = "gcd-birthday-election";

    /// Whether the page would ask before it closes. A driver answers the question itself, so a test cannot see it.
    private static final String ASKS = "!dispatchEvent(new Event('beforeunload', {cancelable: true}))";

    private String page = "";

    @BeforeEach
    void open() throws IOException, InterruptedException {
        visitor.open("playground");
        page = visitor.read("location.href.split('#')[0]");
    }

    private void choose(String scenario) {
        visitor.find("option[value=" + scenario + "]").click();
        visitor.sees("text('h1').startsWith('" + scenario + "')");
    }

    private void type(String text) {
        visitor.find(".live summary").click();
        visitor.type("details textarea", text);
    }

    private void runText() {
        visitor.changes(DIGEST, () -> visitor.find(".live details button").click());
    }

    @Test
    void undoSetsTheWorkAside() throws IOException {
        type(MINE);
        runText();
        String own = visitor.read(DIGEST);
        visitor.changes(DIGEST, () -> visitor.click("Undo"));
        visitor.reopen(page);

        visitor.changes(DIGEST, () -> visitor.click("Restore your work"));

        assertEquals(own, visitor.read(DIGEST));
    }

    @Test
    void anotherSeedOfTheShippedLabReplacesNoEarlierWork() throws IOException {
        type(MINE);
        runText();
        String own = visitor.read(DIGEST);
        visitor.reopen(page);
        visitor.changes(DIGEST, () -> visitor.click("Next seed"));
        String variant = visitor.read(DIGEST);
        visitor.reopen(page);

        visitor.changes(DIGEST, () -> visitor.click("Restore your work"));
        assertEquals(variant, visitor.read(DIGEST));
        visitor.changes(DIGEST, () -> visitor.click("Restore your work"));
        assertEquals(own, visitor.read(DIGEST));
    }

    @Test
    void eachLabKeepsItsStateAndHasAWayBack() throws IOException {
        String original = visitor.read(DIGEST);
        type(MINE);
        runText();
        String own = visitor.read(DIGEST);
        choose("arbitrage-bellman-ford");
        visitor.type("[name=\"--script\"]", "0,EUR,USD,1.25\n0,GBP,USD,1.5");
        visitor.changes(DIGEST, () -> visitor.click("Apply"));
        assertTrue(visitor.read("text('figure')").contains("= 1.25 USD"));

        choose(FIRST);
        assertEquals(own, visitor.read(DIGEST));

        visitor.reopen(page);
        assertEquals(original, visitor.read(DIGEST));
        visitor.changes(DIGEST, () -> visitor.click("Restore your work"));
        assertEquals(own, visitor.read(DIGEST));
        visitor.changes(DIGEST, () -> visitor.click("Reset"));
        assertEquals(original, visitor.read(DIGEST));
        visitor.button("Restore your work");
        choose("arbitrage-bellman-ford");
        visitor.photograph("stored-rates");
        assertEquals(
                "0,EUR,USD,1.25 0,GBP,USD,1.5", visitor.read("$('[name=\"--script\"]').value.replace('\\n', ' ')"));
        choose(FIRST);
        assertEquals(original, visitor.read(DIGEST));
    }

    @Test
    void aLinkComesFirstAndDoesNotReplaceTheWork() {
        visitor.changes(DIGEST, () -> visitor.type("[name=seed]", "7" + Keys.ENTER));
        visitor.sees("location.hash.includes('scenario=')");
        String link = visitor.read("location.href");
        visitor.changes(DIGEST, () -> visitor.type("[name=seed]", "20" + Keys.ENTER));

        visitor.reopen(link);
        assertTrue(visitor.read("text('h1')").contains("seed 7"));
        visitor.changes(DIGEST, () -> visitor.click("Next seed"));

        visitor.changes(DIGEST, () -> visitor.click("Restore your work"));
        assertTrue(visitor.read("text('h1')").contains("seed 20"));
    }

    @Test
    void aDraftIsThereInTheNextTab() {
        type(MINE);
        assertEquals("false", visitor.read(ASKS));

        visitor.reopen(page);

        assertEquals(MINE, visitor.read(TEXT));
    }

    @Test
    void withoutStorageThePageAsksBeforeItCloses() {
        visitor.read("Storage.prototype.setItem = () => { throw new DOMException('full'); }");
        assertEquals("false", visitor.read(ASKS));

        type(MINE);
        assertEquals("true", visitor.read(ASKS));

        visitor.click("Discard the draft");
        assertEquals("false", visitor.read(ASKS));
    }

    @Test
    void commentsOutlastAnotherSeed() {
        type(MINE);
        runText();

        visitor.changes(DIGEST, () -> visitor.click("Next seed"));

        visitor.sees(TEXT + ".startsWith('# mine\\nseed: 4 # lucky\\n')");
    }

    @Test
    void aDraftRunsWithTheSeedThatWasTypedLast() {
        type(MINE);
        visitor.changes(DIGEST, () -> visitor.type("[name=seed]", "7" + Keys.ENTER));
        runText();
        assertTrue(visitor.read("text('h1')").contains("seed 7: 3 nodes"));
        assertFalse(visitor.read("text('.drafts')").contains("draft"));

        visitor.type("details textarea", MINE);
        visitor.changes(DIGEST, () -> visitor.type("[name=seed]", "8" + Keys.ENTER));
        visitor.type("details textarea", MINE.replace("seed: 3", "seed: 9"));
        runText();
        assertTrue(visitor.read("text('h1')").contains("seed 9"));
    }

    @Test
    void aRemovedCrashStaysRemovedWithOtherNodes() {
        choose("bully-coordinator-collapses");
        visitor.changes(DIGEST, () -> visitor.click("crash: "));

        visitor.type("[name=\"--nodes\"]", "21");
        visitor.changes(DIGEST, () -> visitor.click("Apply"));

        assertTrue(visitor.read("text('h1')").contains("21 nodes"));
        assertEquals(0, visitor.all(".live button code").size());
    }
}
