package dsim.scenarios.program.python;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramLab;
import dsim.scenarios.program.process.ProgramVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PythonFilesTest {

    @Test
    void findsTheFilesOfAPackageThatIsRunAsAModule(@TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("shop"));
        Scenario scenario = new ProgramLab(directory)
                .with("shop/__init__.py", "")
                .with("shop/__main__.py", "from .till import ring")
                .with("shop/till.py", "")
                .with("other.py", "")
                .scenario("nodes: {a: {python: -m shop}}");

        assertThat(ProgramVersion.of(scenario).orElseThrow().files())
                .containsOnlyKeys("a: shop/__init__.py", "a: shop/__main__.py", "a: shop/till.py");
    }
}
