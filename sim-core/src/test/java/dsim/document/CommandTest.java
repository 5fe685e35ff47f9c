package dsim.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import org.junit.jupiter.api.Test;

class CommandTest {
    /// The rules of the C runtime of Windows for arguments, and those of cmd.exe for percent signs.
    @Test
    void isQuotedForWindows() {
        Command command = new Command(ImmutableList.of("bin\\dsim", "p1->p2", "my runs\\", "a\"b", "loss=5%", ""));

        assertEquals("bin\\dsim \"p1->p2\" \"my runs\\\\\" \"a\"\"b\" \"loss=5\"^%\"\" \"\"", command.line(true));
    }
}
