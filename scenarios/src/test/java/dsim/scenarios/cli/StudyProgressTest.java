package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StudyProgressTest {

    @TempDir
    private Path directory;

    @Test
    void showsTheFormulasOfADistributionBeforeItsFirstTrial() {
        String progress = Shell.in(directory)
                .run("measure distribution --sizes 2 --runs 1 --file-size 15Gbit --peer-down 2Mbps".split(" ", -1))
                .err();

        assertTrue(progress.substring(0, progress.indexOf("trials")).contains("7500"), progress);
    }
}
