package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/// A visitor presses Play, and learns why a node gives way and why the winner wins.
class ElectionPagesIT extends WithVisitor {

    private static final String ROWS = "drawn().sketch.table.rows";
    private static final String MARKED = ROWS + "[drawn().sketch.marked[0]]";

    private void open(String command) throws IOException, InterruptedException {
        visitor.open(command);
        visitor.resize(1366, 768);
        visitor.press("++++");
    }

    /// Plays until a sketch has a caption with the given words, and pauses there.
    private void playUntil(String words, String photo) throws IOException {
        String isReached = "Boolean(drawn().sketch) && drawn().caption.includes('" + words + "')";
        visitor.read("diagrams[0].player.ondraw = () => drawn().isPlaying && " + isReached
                + " && queueMicrotask(() => diagrams[0].player.pause())");
        visitor.click("Play");
        visitor.sees("!drawn().isPlaying");
        visitor.photograph(photo);
        assertEquals("true", visitor.read(isReached), words);
    }

    @Test
    void bullyGivesWayToAnOkAndWinsWithoutOne() throws IOException, InterruptedException {
        open("run bully-coordinator-collapses");
        playUntil("gives way", "bully-gives-way");
        assertEquals("running,OK", visitor.read(MARKED + ".slice(2)"));
        playUntil("p9 wins", "bully-wins");
        assertEquals("p10,10,down", visitor.read(ROWS + "[0].slice(0, 3)"));
        assertEquals("1", visitor.read("drawn().sketch.marked"));
    }

    @Test
    void aWinnerInAPartitionIsNotShownAsTheStrongest() throws IOException, InterruptedException {
        open("run bully-partition-heals");
        playUntil("got no OK", "bully-wins-in-partition");
        assertEquals("running,the ELECTION was lost", visitor.read(ROWS + "[0].slice(2)"));
    }

    @Test
    void aLostOkLetsAWeakerNodeWin() throws IOException, InterruptedException {
        open("run bully-leader-crash");
        playUntil("p5 wins", "bully-wins-after-a-lost-ok");
        assertEquals("p6,6,running,its OK was lost", visitor.read(ROWS + "[1]"));
    }

    @Test
    void theNextBirthdayWinsAtAGcd() throws IOException, InterruptedException {
        open("run gcd-birthday-election");
        playUntil("gives way", "gcd-gives-way");
        assertEquals("OK", visitor.read(MARKED + "[3]"));
        playUntil("student5 wins", "gcd-wins");
        assertEquals(
                visitor.number("Math.min(..." + ROWS + ".map(row => parseInt(row[1])))"),
                visitor.number("parseInt(" + MARKED + "[1])"));
    }

    @Test
    void theRingElectsTheLargestIdOnItsList() throws IOException, InterruptedException {
        open("run ring-process-five-starts --crash p8@1ms");
        playUntil("p5 gives way to p7", "ring-gives-way");
        assertEquals("p8,8,down,no", visitor.read(ROWS + "[0]"));
        playUntil("p7 wins", "ring-wins");
        assertEquals("p7,7,running,yes", visitor.read(MARKED));
    }
}
