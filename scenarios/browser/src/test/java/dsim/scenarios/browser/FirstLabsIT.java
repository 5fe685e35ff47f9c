package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Play explains the first sockets and Berkeley's average.
class FirstLabsIT extends WithVisitor {

    /// Plays a run to its end, and keeps the sketches that were on the screen in the page's variable `shown`.
    private void play(String command) throws IOException, InterruptedException {
        visitor.open(command);
        visitor.resize(1366, 768);
        visitor.read(
                "(window.shown = new Set(), diagrams[0].player.ondraw = () => drawn().sketch && shown.add(drawn().sketch))");
        visitor.press("++++");
        visitor.click("Play");
        visitor.sees("!drawn().isPlaying");
    }

    /// A column of a sketch that was shown, without the unit of seconds. Position -1 is the last sketch.
    private String column(int sketch, int column) {
        String cells =
                visitor.read("[...shown].at(" + sketch + ").table.rows.map(row => row[" + column + "]).join(' ')");
        return cells.replaceAll("\\hs\\b", "").strip();
    }

    /// A datagram takes 10 ms. The client that asks at 0.5 s loses its text, and waits for 5 s.
    @Test
    void playShowsAnAnswerAndALostDatagram() throws IOException, InterruptedException {
        play("run uppercase-datagram-lost");
        visitor.photograph("sockets-end");

        assertEquals(2, visitor.number("shown.size"));
        assertEquals("2.000 2.010 2.010 2.020 2.020", column(0, 0));
        assertEquals("lucky server server lucky lucky", column(0, 1));
        assertEquals("0.500 0.500 5.500", column(1, 0));
        assertEquals("unlucky network unlucky", column(1, 1));
        assertEquals("\"SECOND\"", visitor.read("drawn().nodes.find(node => node.name === 'lucky').look.label"));
        assertTrue(visitor.read("drawn().caption").startsWith("5.500"));
    }

    /// The server works for 1 s, and crashes meanwhile.
    @Test
    void theNetworkIsNotBlamedForATextThatHasArrived() throws IOException, InterruptedException {
        play("run uppercase-datagram-lost --set faults=[] --set nodes.server.params.service-time=1s --crash server@1s");

        assertEquals("unlucky server unlucky", column(0, 1));
    }

    /// The slaves are off by +25, −40, +60 and +5 s, and each report is 10 ms old. A crashed slave does not count.
    @ParameterizedTest
    @CsvSource({
        "run berkeley-lab, 0 +24.990 −40.010 +59.990 +4.990 +9.992, +9.992 −14.998 +50.002 −49.998 +5.002, ';5;0;1;2;3;4'",
        "run berkeley-lab --crash mit@1s --crash sols@1s, 0 +24.990 +59.990 +28.327, +28.327 +3.337 −31.663, ';3;0;1;2'"
    })
    void playShowsTheDifferencesTheirAverageAndEachCorrectionOnce(
            String command, String differencesAndAverage, String corrections, String markedRows)
            throws IOException, InterruptedException {
        play(command);
        visitor.photograph("berkeley-end");

        assertEquals(markedRows, visitor.read("[...shown].map(sketch => sketch.marked).join(';')"));
        assertEquals(differencesAndAverage, column(-1, 1));
        assertEquals(corrections, column(-1, 2));
    }
}
