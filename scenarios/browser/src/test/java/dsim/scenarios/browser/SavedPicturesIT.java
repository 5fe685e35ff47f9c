package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.testkit.SampleOf;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/// Saves the pictures of each kind of page, and opens the files alone.
class SavedPicturesIT extends WithVisitor {

    private static final String HAS_WHOLE_TEXTS = """
        [...document.querySelectorAll('svg text')].every(each => {
          const text = each.getBoundingClientRect(), picture = each.closest('svg').getBoundingClientRect();
          return text.left >= picture.left - 1 && text.right <= picture.right + 1 && text.bottom <= picture.bottom + 1;
        })""";

    @ParameterizedTest
    @SampleOf(
            values =
                    @ValueSource(
                            strings = {
                                "measure elections --sizes 4,8",
                                "measure alpha --sizes 4,21 --bootstrap 40",
                                "sweep bully-leader-crash --vary nodes.p.count=4,8 --seeds 1..10",
                                "run bully-leader-crash",
                                "run arbitrage",
                                "run bitcoin --height 151 --tx 4"
                            }))
    void everyChartFitsAPhoneAndIsSavedWhole(String command) throws IOException, InterruptedException {
        visitor.open(command);
        visitor.all("body > details > summary").forEach(WebElement::click);
        visitor.resize(375);
        visitor.sees("document.documentElement.scrollWidth <= 375");
        visitor.sees(HAS_WHOLE_TEXTS);

        List<Path> files = new ArrayList<>();
        List<String> texts = new ArrayList<>();
        for (WebElement figure : visitor.all("figure")) {
            texts.add(visitor.read("[...document.querySelectorAll('figure')[" + files.size()
                    + "].querySelector('svg').querySelectorAll('text')].map(each => each.textContent)"));
            files.add(visitor.save(figure.findElement(By.cssSelector("[data-save=svg]")), "svg"));
            assertIsDrawnOnWhite(visitor.save(figure.findElement(By.cssSelector("[data-save=png]")), "png"));
        }

        assertFalse(files.isEmpty());
        for (int i = 0; i < files.size(); i++) {
            assertFalse(Files.readString(files.get(i)).contains("var("));
            visitor.visit(files.get(i).toUri().toString());
            assertTrue(visitor.read("[...document.querySelectorAll('text')].map(each => each.textContent)")
                    .startsWith(texts.get(i)));
            visitor.sees(HAS_WHOLE_TEXTS);
            visitor.sees("getComputedStyle($('.axis') ?? $('.mark')).stroke !== 'none'");
        }
    }

    @Test
    void theDiagramIsSavedWithItsTitleAndLegend() throws IOException, InterruptedException {
        visitor.open("run bully-leader-crash");

        assertIsDrawnOnWhite(visitor.save(visitor.button("Save PNG"), "png"));
        visitor.visit(visitor.save(visitor.button("Save SVG"), "svg").toUri().toString());

        visitor.sees("['bully-leader-crash', 'Coordinator', 'node', 'time'].every(word => text('svg').includes(word))");
    }

    private static void assertIsDrawnOnWhite(Path file) throws IOException {
        BufferedImage image = ImageIO.read(file.toFile());
        int[] middleRow = image.getRGB(0, image.getHeight() / 2, image.getWidth(), 1, null, 0, image.getWidth());
        assertTrue(image.getWidth() > 2000);
        assertEquals(0xffffffff, middleRow[0]);
        assertTrue(Arrays.stream(middleRow).distinct().count() > 1);
    }
}
