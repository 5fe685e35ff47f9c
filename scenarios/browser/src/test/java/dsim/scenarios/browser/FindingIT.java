package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/// A reader finds steps, events and nodes on a page, and tells saved pictures apart.
class FindingIT extends WithVisitor {

    private static final String RUN = "run bully-leader-crash";
    private static final String SELECTED = "visible().selected";

    private void search(String words) {
        visitor.type("[type=search]", words + Keys.ENTER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p6                   | .*p6.*
            crash                | p7 crashes
            p7 crashes           | p7 crashes
            Coordinator#1        | .* Coordinator#1
            p6->p2 Coordinator#1 | .* p6->p2 Coordinator#1
            """)
    void theSearchFindsWhatTheDiagramNames(String words, String event) throws IOException, InterruptedException {
        visitor.open(RUN);

        search(words);

        assertTrue(visitor.read(SELECTED).matches(event), visitor.read(SELECTED));
    }

    @Test
    void theSearchWrapsAroundAndCountsItsMatches() throws IOException, InterruptedException {
        visitor.open(RUN);
        visitor.click("p7 restarts");

        search("crash");
        assertEquals("p7 crashes,1 found", visitor.read("[" + SELECTED + ", text('output')]"));

        search("p8");
        assertEquals("nothing found", visitor.read("text('output')"));
    }

    /// A lost probe makes p3 suspect p6, which gives up its role for the new election.
    @Test
    void nextStopsAtAFalseAlarmAndAtTheLostRole() throws IOException, InterruptedException {
        visitor.open(RUN);
        visitor.click("p6 leads");

        while (visitor.number("drawn().nanos") < 9e9) {
            visitor.press(Keys.RIGHT);
        }
        assertEquals("17.709 s,true", visitor.read("[text('.clock'), drawn().caption.startsWith('p3 notices')]"));
        visitor.press(Keys.RIGHT);
        assertEquals("17.728 s,0", visitor.read("[text('.clock'), drawn().nodes[5].roles.length]"));
    }

    @Test
    void theDiagramsOfAComparisonAreSavedUnderTheirOwnTitles() throws IOException, InterruptedException {
        visitor.open("diff bully-leader-crash --seed 4 --loss 3%");

        List<WebElement> buttons = visitor.all(".tools [title*=drawing]");
        Path first = visitor.save(buttons.get(0), "svg");
        Path second = visitor.save(buttons.get(1), "svg");

        assertNotEquals(first.getFileName(), second.getFileName());
        assertTrue(Files.readString(first).contains("diagram: A: bully-leader-crash"));
        assertTrue(Files.readString(second).contains("diagram: B: bully-leader-crash"));
    }

    @Test
    void longNamesKeepTheirNumbers() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("long.yaml"), """
            stop: {at: 5s}
            nodes: {replica-in-the-data-centre-of-the-west: {run: bully, count: 12}}
            """);
        visitor.open("run long.yaml");

        visitor.visit(visitor.save(visitor.find(".tools [title*=drawing]"), "svg")
                .toUri()
                .toString());

        assertEquals(
                "1,2,3,4,5,6,7,8,9,10,11,12",
                visitor.read(
                        "[...document.querySelectorAll('text')].flatMap(each => /^repl.*….*west(\\d+)$/.exec(each.textContent)?.[1] ?? [])"));
    }

    /// The label begins with a quotation mark, so a cut after an even number of chars would split an emoji.
    @Test
    void aPictureWithACutEmojiIsSaved() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("smile.py"), "print('😀' * 300)\n");
        Files.writeString(directory.resolve("smile.yaml"), """
            stop: {at: 1s}
            nodes: {p: {python: smile.py}}
            """);
        visitor.open("run smile.yaml");
        search("reports");

        Path picture = visitor.save(visitor.find(".tools [title*=image]"), "png");

        assertTrue(ImageIO.read(picture.toFile()).getWidth() > 2000);
    }
}
