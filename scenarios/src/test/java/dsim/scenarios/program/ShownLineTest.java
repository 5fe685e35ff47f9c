package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ShownLineTest {
    @Test
    void foldsThePaddingOfABufferBeforeItCutsTheLine() {
        ProgramObservation.Printed printed =
                new ProgramObservation.Printed("a\0b" + "\0".repeat(4093) + " END" + "\0".repeat(4));

        assertEquals("a\0b<4,093 zero bytes> END<4 zero bytes>", printed.shown());
        assertEquals("\"a\0b" + "\0".repeat(1994) + "...\"", printed.toString(), "the digest keeps the bytes");
    }
}
