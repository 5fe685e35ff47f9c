package dsim.scenarios.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

class WindowsConsoleTest {
    @Test
    void getsItsCodePageAndOneKindOfLineEnd() throws IOException {
        Charset codePage = Charset.forName("IBM437");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        try (Writer out = new ConsoleWriter(bytes, codePage, "\r\n")) {
            out.write("USD → CHF\r\nα ± 1\n");
        }

        assertEquals("USD -> CHF\nα ± 1\n", bytes.toString(codePage));
    }

    @Test
    void tellsAClosedPipeFromAFullDisk() {
        assertTrue(StandardOutput.namesPipe(new IOException("The pipe is being closed")));
        assertFalse(StandardOutput.namesPipe(new IOException("There is not enough space on the disk")));
    }
}
