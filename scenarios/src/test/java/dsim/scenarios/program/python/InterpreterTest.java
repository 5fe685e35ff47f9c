package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.sim.socket.ProgramException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterpreterTest {

    @Test
    void saysWhatToDoWithoutPython(@TempDir Path directory) {
        Map<String, String> environment =
                Map.of("DSIM_PYTHON", directory.resolve("none").toString());

        String message = assertThrows(ProgramException.class, () -> Interpreter.find(environment))
                .getMessage();

        assertTrue(message.matches(".*needs Python 3.9 or newer.*none' is missing.*set DSIM_PYTHON.*"), message);
    }
}
