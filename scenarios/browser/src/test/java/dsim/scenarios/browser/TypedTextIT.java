package dsim.scenarios.browser;

import static dsim.scenarios.browser.Visitor.DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// A page with the simulator loses nothing that its reader has typed.
class TypedTextIT extends WithVisitor {

    private static final String TEXT = "$('textarea').value";
    private static final String MISSPELT = "# mine\nnodes: {p: {run: bully, count: 3}}\nstopp: {at: 9s}";
    private static final String ENDLESS = "stop: {at: 1000h}\nnodes: {p: {run: bully, count: 9}}";

    @BeforeEach
    void open() throws IOException, InterruptedException {
        visitor.open("playground");
        visitor.resize(1280, 800);
        choose("bully-leader-crash");
        visitor.read("$('.live details').open = true");
    }

    private void choose(String scenario) {
        visitor.find("option[value=" + scenario + "]").click();
        visitor.sees("text('h1').startsWith('" + scenario + "')");
    }

    private void run(String text) {
        visitor.type("textarea", text);
        visitor.find(".live details button").click();
    }

    private static String isInWindow(String selector) {
        return "(box => box?.top >= 0 && box.bottom <= innerHeight)($('" + selector + "')?.getBoundingClientRect())";
    }

    @Test
    void aDraftOutlastsEveryOtherControlAndAReload() {
        run(MISSPELT);
        visitor.find(".problem");

        for (Runnable control : List.<Runnable>of(
                () -> visitor.click("Next seed"),
                () -> visitor.click("Undo"),
                () -> visitor.type("[name=loss]", "5" + Keys.ENTER),
                () -> {
                    visitor.click("crashes");
                    visitor.pointAt("nodes[0]").click().perform();
                })) {
            visitor.changes(DIGEST, control);
            assertEquals(MISSPELT, visitor.read(TEXT));
        }
        visitor.reload();
        assertEquals(MISSPELT, visitor.read(TEXT));

        choose("ring-leader-crash");
        assertTrue(visitor.read(TEXT).contains("run: ring"));
        visitor.changes(DIGEST, () -> visitor.click("Back to your draft"));
        assertEquals(MISSPELT, visitor.read(TEXT));

        visitor.click("Discard the draft");
        assertTrue(visitor.read(TEXT).contains("count: 7"));
    }

    @Test
    void aMistakeIsShownBesideTheEditorWithTheCursorOnIt() throws IOException {
        run(MISSPELT);

        visitor.sees(isInWindow(".problem") + " && " + isInWindow("textarea"));
        visitor.photograph("mistake-in-the-text");
        assertEquals(MISSPELT.indexOf("stopp"), visitor.number("document.activeElement.selectionStart"));

        visitor.press(Keys.RIGHT.toString().repeat(4), Keys.DELETE);
        visitor.changes(DIGEST, () -> visitor.find("textarea").sendKeys(Keys.chord(Keys.CONTROL, Keys.ENTER)));
        assertEquals(0, visitor.all(".problem, .drafts button").size());
    }

    @Test
    void aMistakeInAFaultIsShownBesideItsField() {
        visitor.type("[name=fault]", "{at: 3s, crash: p99}" + Keys.ENTER);

        visitor.sees(isInWindow("form + .problem"));
        assertEquals("{at: 3s, crash: p99}", visitor.read("$('[name=fault]').value"));
    }

    @Test
    void theSavedScenarioIsTheTextOnTheScreen() throws IOException {
        visitor.type("textarea", MISSPELT);

        assertEquals(MISSPELT, Files.readString(visitor.save(visitor.button("Save scenario"), "yaml")));
    }

    /// The seed waits for an endless run, so that its own run surely ends while the reader types the loss.
    @Test
    void aFieldWithTheFocusIsNotFilled() {
        run(ENDLESS);
        visitor.type("[name=seed]", "7" + Keys.ENTER);
        visitor.click("Stop");
        visitor.type("[name=loss]", "1");

        visitor.sees("text('h1').includes('seed 7')");
        visitor.changes(DIGEST, () -> visitor.press("5", Keys.ENTER));

        visitor.sees("$('[name=loss]').value === '15%'");
        assertEquals("7", visitor.read("$('[name=seed]').value"));
    }
}
