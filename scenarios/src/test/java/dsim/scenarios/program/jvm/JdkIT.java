package dsim.scenarios.program.jvm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.program.ProgramSettings.Edition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes behave the same without an image of the JDK, so no other test would notice that it is missing.
@Tag("proof")
class JdkIT {

    @Test
    void startsNodesFromAnImageWithArchivedClasses(@TempDir Path scratch) throws IOException {
        Cache cache = Cache.open();

        List<String> command = new Jdk(cache, Edition.SIXTH).command(List.of(), scratch, false);

        Path java = Path.of(command.getFirst());
        assertTrue(java.startsWith(cache.root()), java::toString);
        assertTrue(Files.size(java.resolveSibling("../lib/server/classes.jsa")) > 1 << 20);
    }
}
