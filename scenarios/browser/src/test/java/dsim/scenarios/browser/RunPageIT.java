package dsim.scenarios.browser;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/// Uses every control of the player and of the space-time diagram.
class RunPageIT extends WithVisitor {

    private static final String RUN = "run bully-leader-crash";
    private static final String PLOT = ".plot canvas";
    private static final String WIDTH = "Math.round(visible().to - visible().from)";
    private static final String PIXELS = "$('.plot canvas').toDataURL()";

    @Test
    void thePlayerObeysItsKeys() throws IOException, InterruptedException {
        visitor.open(RUN);

        visitor.press("..");
        visitor.sees("drawn().nanos >= 5e9");
        visitor.changes("drawn().nanos", () -> visitor.press(","));
        visitor.press("r++-");
        visitor.sees("drawn().nanos === 0 && $('.controls select').value === '2'");
        visitor.press("---- ");
        visitor.sees("drawn().isPlaying");
        visitor.press(" ");
        visitor.sees("!drawn().isPlaying");
    }

    @Test
    void opensAtTheMomentOfAReplay() throws IOException, InterruptedException {
        visitor.open(RUN + " --out saved");

        visitor.open("replay saved --until 7s --node p7");

        visitor.sees("drawn().nanos === 7e9 && !drawn().isPlaying && text('.state').startsWith('p7 is down')");
    }

    @Test
    void thePlayerObeysThePointer() throws IOException, InterruptedException {
        visitor.open(RUN);

        visitor.find(".controls option[value='0.05']").click();
        visitor.click("Play");
        visitor.sees("drawn().isPlaying");
        visitor.click("Pause");
        visitor.sees("!drawn().isPlaying");
        visitor.click("p7 crashes");
        visitor.sees("drawn().nanos === 5e9");
        visitor.click("»");
        visitor.sees("drawn().nanos > 5e9");
        visitor.click("«");
        visitor.sees("drawn().nanos === 5e9");
        visitor.changes("drawn().nanos", () -> visitor.find(".track input").click());
        visitor.pointAt("nodes[1]").click().perform();
        visitor.sees("text('.state').startsWith('p2')");
        visitor.find(".side option[value='2']").click();
        visitor.sees("text('.state').startsWith('p3')");
    }

    @Test
    void theDiagramObeysItsKeys() throws IOException, InterruptedException {
        visitor.open(RUN);

        for (CharSequence key : List.of("w", "s", "d", "a", Keys.RIGHT, Keys.LEFT, "o", "0")) {
            visitor.changes("visible().from", () -> visitor.find(PLOT).sendKeys(key));
        }
        visitor.press("o/type:Coordinator from:p7", Keys.ENTER);
        visitor.sees(
                "$('[type=search]').value === 'type:Coordinator from:p7' && /p7->.*Coordinator/.test(visible().selected)");
        visitor.changes("visible().selected", () -> visitor.press("j"));
        visitor.changes("visible().selected", () -> visitor.press("k"));
        visitor.press("h");
        visitor.sees("text('[aria-pressed=false]').includes('Coordinator')");
        visitor.press("ujn");
        visitor.sees("/^p[0-9]$/.test(text('[aria-pressed=false]'))");
        visitor.find("[aria-pressed=false]").click();
        visitor.sees("!$('[aria-pressed=false]')");
        visitor.press("j", Keys.ESCAPE);
        visitor.sees("$('[type=search]').value === '' && visible().selected === ''");
        visitor.changes(PIXELS, () -> visitor.press("j"));
        visitor.changes(PIXELS, () -> visitor.press("c"));
        visitor.press("?");
        visitor.sees("$('dialog').open");
    }

    @Test
    void theArrowKeysReachNodesThatDoNotFit() throws IOException, InterruptedException {
        visitor.open("run ring-process-five-starts --set nodes.p.count=200");

        visitor.changes(PIXELS, () -> visitor.find(PLOT).sendKeys(Keys.DOWN));
        visitor.changes(PIXELS, () -> visitor.press(Keys.UP));
    }

    @Test
    void theDiagramObeysThePointer() throws IOException, InterruptedException {
        visitor.open(RUN);

        visitor.changes(
                "visible().from",
                () -> visitor.pointAt(PLOT, 500, 200)
                        .clickAndHold()
                        .moveByOffset(-90, 0)
                        .release()
                        .perform());
        visitor.changes(
                "visible().from", () -> visitor.pointAt(PLOT, 900, 10).click().perform());
        visitor.turnWheel(PLOT, WIDTH);
        visitor.changes(WIDTH, () -> visitor.click("Whole run"));
        visitor.changes(
                "visible().selected",
                () -> visitor.pointAt(PLOT, 500, 440).click().perform());
        visitor.changes(
                "visible().selected", () -> visitor.find(".detail li button").click());
        visitor.changes(
                "visible().messages.length",
                () -> visitor.find("[aria-pressed=true]").click());
        visitor.changes(WIDTH, () -> visitor.click("Axis"));
        visitor.click("Keys");
        visitor.sees("$('dialog').open");
        visitor.click("Close");
        visitor.sees("!$('dialog').open");
    }

    /// Without probes, nobody notices the crash. So the condition is false from 5 s on, and the check fails at 30 s.
    @Test
    void aFailureOpensWhereItsConditionBecameFalse() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("late.yaml"), """
            stop: {at: 30s}
            nodes: {p: {run: bully, count: 20, params: {probe-every: never}}}
            faults: [{at: 5s, crash: p20}]
            expect: [{finally: leader-agreed}]
            """);

        visitor.open("run late.yaml");

        visitor.sees("drawn().nanos === 5e9");
        visitor.sees("$('.player').offsetTop < $('figure').offsetTop");
        visitor.changes("drawn().nanos", () -> visitor.find(".story button").click());
        visitor.changes("drawn().nanos", () -> visitor.click("Next failure"));
    }

    @Test
    void threeControlsLeadToAFailedCheck() throws IOException, InterruptedException {
        visitor.open(RUN + " --seed 4 --set network.loss=30%");

        for (Runnable control : List.<Runnable>of(
                () -> visitor.press("!"),
                () -> visitor.click("Next failure"),
                () -> visitor.find(".detail p button").click())) {
            visitor.changes("visible().selected", control);
            visitor.changes("visible().selected", () -> visitor.press(Keys.ESCAPE));
        }
    }

    @Test
    void theDiagramsOfTwoRunsMoveTogether() throws IOException, InterruptedException {
        visitor.open("diff bully-leader-crash --seed 4 --change network.loss=3%");

        for (WebElement plot : visitor.all(PLOT)) {
            visitor.changes("visible().from", () -> plot.sendKeys("d"));
            visitor.sees("diagrams[1].visible().from === visible().from");
        }
    }
}
