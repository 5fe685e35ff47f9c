package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/// The diagram, the player and the figures say what has happened, on any screen.
class DiagramDetailsIT extends WithVisitor {

    private static final String CHORD =
            "run chord --bits 6 --ids 1,8,14,21,32,38,42,48,51,56 --starter 8 --key 10,54,56 --crash 42@60s";

    private static String box(String selector) {
        return "$('" + selector + "').getBoundingClientRect()";
    }

    private String count(String words) {
        visitor.type("[type=search]", words + Keys.ENTER);
        return visitor.read("text('output')");
    }

    /// With d = 5 processes above the starter, Bully sends d(d + 1)/2 ELECTIONs. Five go to the dead process.
    @Test
    void theSearchCountsEachMessageOnceAndKnowsTheWordsOfThePage() throws IOException, InterruptedException {
        visitor.open("run bully-coordinator-collapses");
        assertEquals("15 found", count("type:Election"));
        assertEquals("5 found", count("type:Election lost"));
        assertEquals("nothing found", count("restart"));

        visitor.open("run bully-leader-crash");
        assertEquals("1 found", count("restart"));
        assertEquals("p7 restarts", visitor.read("visible().selected"));
    }

    @Test
    void aStepSaysThatANodeGivesUpTheLead() throws IOException, InterruptedException {
        visitor.open("run bully-leader-crash");
        visitor.click("p6 leads");

        while (visitor.read("drawn().nanos < 9e9 || drawn().nodes[5].roles.length > 0")
                .equals("true")) {
            assertFalse(visitor.read("drawn().caption").contains("gives up"));
            visitor.press(Keys.RIGHT);
        }

        assertTrue(visitor.read("drawn().caption").contains("p6 gives up the lead"), visitor.read("drawn().caption"));
    }

    @Test
    void twoLeadingProgramsTurnRedAlthoughNothingHappens() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("boss.py"), "import time\nprint('I lead')\ntime.sleep(1000)\n");
        Files.writeString(directory.resolve("quiet.yaml"), """
                stop: {at: 60s}
                nodes: {p: {python: boss.py, count: 2, watch: [{line: I lead, leader: self}]}}
                """);
        visitor.open("run quiet.yaml");

        visitor.find(".track input").sendKeys(Keys.END);

        visitor.sees("drawn().nanos === 60e9");
        assertEquals("2 × leads beside another leader", visitor.read("text('.groups')"));
    }

    @Test
    void inAComparisonEachTypeHasALineOfItsOwn() throws IOException, InterruptedException {
        visitor.open("diff bully-leader-crash ring-leader-crash");
        String items = "[...document.querySelectorAll('[aria-pressed]:has(path)')]";
        String type = "item.textContent.split(' ')[0]";
        String line = "item.querySelector('path').outerHTML";
        String distinct = "new Set(" + items + ".map(item => %s)).size";

        double types = visitor.number(distinct.formatted(type));

        assertEquals(types, visitor.number(distinct.formatted(line)));
        assertEquals(types, visitor.number(distinct.formatted(type + " + " + line)));
    }

    @Test
    void theCursorFollowsTheWidthOfTheWindow() throws IOException, InterruptedException {
        visitor.open("run bully-coordinator-collapses");
        visitor.click("p9 leads");
        visitor.click("Whole run");
        String share = "(" + box(".cursor") + ".left - " + box(".plot") + ".left) / " + box(".plot") + ".width";
        double before = visitor.number(share);

        visitor.changes("$('.plot canvas').width", () -> visitor.resize(800));

        assertTrue(before > 0.5);
        assertEquals(before, visitor.number(share), 0.03);
    }

    @Test
    void theWorkingOfAnExerciseFollowsItsAnswerAndEachLabelItsNode() throws IOException, InterruptedException {
        visitor.open(CHORD);
        visitor.photograph("chord-working");

        assertTrue(visitor.number(box("table") + ".top") < 400);
        assertTrue(visitor.number(box("figure") + ".bottom") < visitor.number(box(".player") + ".top"));
        String label =
                "[...document.querySelectorAll('figure text')].find(each => each.textContent === '32').getBoundingClientRect()";
        String middle = "(box => box.left + box.width / 2)(" + box("figure circle") + ")";
        assertEquals(visitor.number(middle), visitor.number(label + ".right"), 15);
    }

    @ParameterizedTest
    @CsvSource({"4, false", "40, true"})
    void aSweepNamesIntervalsOnlyIfItDrawsThem(int seeds, boolean hasIntervals)
            throws IOException, InterruptedException {
        visitor.open("sweep bully-leader-crash --nodes 3,4 --seeds " + seeds);

        assertEquals(hasIntervals, visitor.read("text('figure')").matches("(?s).*95.%.*"));
    }

    @Test
    void aPhoneShowsReadableLabelsAndScrollsOverTheDiagram() throws IOException, InterruptedException {
        visitor.open(CHORD);
        visitor.resize(360, 740);
        String labels =
                "[...document.querySelector('figure').querySelectorAll('text')].map(each => each.getBoundingClientRect().height)";
        assertTrue(visitor.number("Math.min(..." + labels + ".filter(Boolean))") >= 12);

        visitor.changes(
                "Math.round(" + box(".plot") + ".top)",
                () -> visitor.read("$('.plot').scrollIntoView({block: 'center'})"));
        visitor.changes("scrollY", () -> visitor.swipeUp(180, 450));
    }
}
