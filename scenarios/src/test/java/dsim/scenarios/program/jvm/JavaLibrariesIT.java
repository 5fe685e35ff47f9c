package dsim.scenarios.program.jvm;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dsim.scenarios.testkit.JavaLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Published libraries run without options for the simulator. The profile `release` copies their jars from Maven
/// Central.
@Tag("release")
class JavaLibrariesIT {

    private static final Path DRIVERS = Path.of("src/test/resources/dsim/scenarios/program/jvm/libraries");
    private static final Path JARS = Path.of("target/libraries");

    @ParameterizedTest
    @ValueSource(strings = {"jeromq", "grpc", "jgroups-raft", "zookeeper", "pekko"})
    void surviveACrashAndReplayInAnotherFolder(String library, @TempDir Path directory) throws IOException {
        assumeTrue(Files.isDirectory(JARS), "needs -Prelease");
        JavaLab lab = new JavaLab(directory.resolve("lab"));
        lab.copy(DRIVERS.resolve(library), "");
        lab.copy(JARS.resolve(library), "lib");

        lab.dsim("run s.yaml --out record").assertSays(0, "all checks passed");
        JavaLab moved = new JavaLab(Files.move(lab.directory(), directory.resolve("lab 2")));

        moved.dsim("replay record --run-programs").assertSays(0, "identical: ");
    }

    @Test
    void zooKeeperSurvivesAPowerLossOnlyIfItSyncs(@TempDir Path directory) throws IOException {
        assumeTrue(Files.isDirectory(JARS), "needs -Prelease");
        JavaLab lab = new JavaLab(directory);
        lab.copy(DRIVERS.resolve("zookeeper-power"), "");
        lab.copy(JARS.resolve("zookeeper"), "lib");
        String scenario = Files.readString(directory.resolve("s.yaml"));
        lab.write("unsynced.yaml", scenario.replaceFirst("-cp", "-Dzookeeper.forceSync=no -cp"));

        lab.dsim("run s.yaml").assertSays(0);
        lab.dsim("run unsynced.yaml").assertSays(1, "c: the write is lost", "log.100000001");
    }
}
