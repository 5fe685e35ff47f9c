package dsim.scenarios.program.jvm;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The smallest run of a Java program, which shows that the runtime fits this JDK. The other tests of it are proofs.
class JavaNodeIT {

    @Test
    void sleepsInVirtualTimeAndSaysWhereItWaits(@TempDir Path directory) throws IOException {
        Shell.Said said = new JavaLab(directory).runMain("""
                Thread.sleep(5000);
                System.out.println(java.time.Instant.now().getEpochSecond());
                new ServerSocket(0).accept();""");

        said.assertSays(0, "5.000 s a: 946684805", "a still waits at Main.java:3");
    }
}
