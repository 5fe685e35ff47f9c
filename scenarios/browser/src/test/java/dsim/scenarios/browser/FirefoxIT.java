package dsim.scenarios.browser;

import static dsim.scenarios.browser.Visitor.DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/// Uses both kinds of page in Firefox. [BrowserIT] compares the digests of all shipped scenarios there.
@Tag("release")
@Tag("packaged")
class FirefoxIT {

    private static final String MOMENT = "[drawn().nanos, drawn().caption, drawn().isPlaying]";

    @Test
    void aChangedRunHasTheDigestOfTheCommandLine(@TempDir Path directory, @TempDir Path profile)
            throws IOException, InterruptedException {
        try (Firefox firefox = new Firefox(profile)) {
            firefox.visit(Visitor.page(directory, "run bully-leader-crash --loss 20%")
                    .toUri()
                    .toString());
            String digest = firefox.read(DIGEST);
            firefox.press("r" + Keys.RIGHT.toString().repeat(3));
            assertEquals("true", firefox.read("drawn().step > 0"));
            String moment = firefox.read(MOMENT);
            firefox.photograph("firefox-report");

            firefox.visit(Visitor.page(directory, "run bully-leader-crash --live")
                    .toUri()
                    .toString());
            firefox.click("[name=loss]");
            firefox.press(Keys.CONTROL + "a20" + Keys.ENTER);
            firefox.sees("$('[name=loss]').value === '20%'");
            firefox.press("r" + Keys.RIGHT.toString().repeat(3));
            firefox.sees("location.hash.includes(`step=${drawn().step}&`)");
            firefox.visit(firefox.read("location.href"));
            firefox.photograph("firefox-simulator");

            assertEquals(digest, firefox.read(DIGEST));
            assertEquals(moment, firefox.read(MOMENT));
        }
    }
}
