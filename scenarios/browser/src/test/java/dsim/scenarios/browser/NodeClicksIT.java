package dsim.scenarios.browser;

import static dsim.scenarios.browser.Visitor.DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A click on a node gives one crash, or the reason why there is none.
class NodeClicksIT extends WithVisitor {

    private static final String FAULTS = "document.querySelectorAll('.live button code').length";

    @Test
    void aDoubleClickCrashesANodeOnce() throws IOException, InterruptedException {
        visitor.open("run bully-leader-crash --live");
        visitor.click("p6 leads");

        visitor.changes(DIGEST, () -> visitor.pointAt("nodes[0]").doubleClick().perform());
        visitor.changes(DIGEST, () -> visitor.click("Next seed")); // it waits for all that the clicks have asked for

        assertEquals(3, visitor.number(FAULTS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            chord-lab           | has not started
            raft-bug-stale-read | no running node
            """)
    void theLastNodeSaysWhyItCannotCrash(String scenario, String reason) throws IOException, InterruptedException {
        visitor.open("run " + scenario + " --live");
        String digest = visitor.read(DIGEST);

        visitor.pointAt("nodes.at(-1)").click().perform();

        visitor.sees("text('.says').includes('" + reason + "')");
        assertEquals(digest, visitor.read(DIGEST));
    }

    /// This run has so few events that the simulator reports no progress.
    @Test
    void aSlowRunShowsThatItRuns() throws IOException, InterruptedException {
        visitor.open("run bitcoin-tampered-unvalidated --live");
        visitor.click("»");

        visitor.pointAt("nodes[0]").click().perform();

        visitor.sees("$('.running')?.getBoundingClientRect().top >= 0");
    }
}
