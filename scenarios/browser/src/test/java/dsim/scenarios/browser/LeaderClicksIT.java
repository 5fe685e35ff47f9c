package dsim.scenarios.browser;

import static dsim.scenarios.browser.Visitor.DIGEST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.testkit.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// The playground invites a click on the leader, so that click leads to a new leader.
class LeaderClicksIT extends WithVisitor {

    private static final String LEADER = "nodes.find(node => node.roles.length)";

    @BeforeEach
    void open() throws IOException, InterruptedException {
        visitor.open("playground");
    }

    private void choose(String scenario) {
        visitor.find("option[value=" + scenario + "]").click();
        visitor.sees("text('h1').startsWith('" + scenario + "') && !$('.running')");
    }

    private void crashLeader() {
        visitor.changes(DIGEST, () -> visitor.pointAt(LEADER).click().perform());
    }

    /// The greetings elect nobody, and planted bugs may fail.
    @Test
    void everyBullyAndRingElectsAgain() {
        List<String> failed = new ArrayList<>();
        List<String> scenarios = visitor.all("option").stream()
                .map(option -> String.valueOf(option.getDomAttribute("value")))
                .filter(name ->
                        name.matches("(bully|ring|gcd|election)-.*") && !name.matches(".*-bug-.*|gcd-greetings"))
                .toList();
        assertTrue(scenarios.size() >= 15, scenarios.toString());
        for (String scenario : Sample.BEFORE_RELEASE.every(3, scenarios)) {
            choose(scenario);
            visitor.find(".track input").sendKeys(Keys.END);
            crashLeader();
            if (!visitor.read("text('.verdict b')").contains("pass")) {
                failed.add(scenario);
            }
        }
        assertEquals(List.of(), failed);
    }

    @Test
    void theCommandIncludesTheElectionAndBothGoWithTheCrash() throws IOException {
        choose("bully-coordinator-collapses");
        String original = visitor.read(DIGEST);
        visitor.find(".track input").sendKeys(Keys.END);

        crashLeader();
        visitor.photograph("click-on-an-unprobed-leader");
        assertTrue(visitor.read("document.body.innerText").contains("p8 leads"));
        visitor.assertRepeatsTheRun(visitor.read("text('.what-if code')"));

        visitor.changes(DIGEST, () -> visitor.click("crash: p9"));
        assertEquals(original, visitor.read(DIGEST));
    }

    @Test
    void aClickBeforeTheLabsCrashIsNoIdleFault() {
        choose("bully-coordinator-collapses");

        visitor.changes(DIGEST, () -> visitor.pointAt("nodes[9]").click().perform());

        assertTrue(visitor.read("text('.verdict b')").contains("pass"));
    }

    @Test
    void fewerNodesDropOnlyTheCrashOfANodeThatIsGone() {
        choose("bully-leader-crash");
        visitor.click("p6 leads");
        visitor.changes(DIGEST, () -> visitor.pointAt("nodes[5]").click().perform());

        visitor.changes(DIGEST, () -> visitor.type("[name=count]", "5" + Keys.ENTER));

        assertTrue(visitor.read("text('h1')").contains("5 nodes"));
        visitor.sees("text('.says').includes('crash: p6')");
        assertFalse(visitor.read("text('.says')").contains("p7"));
        assertEquals(2, visitor.all(".live button code").size());
    }
}
