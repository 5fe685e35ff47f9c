package dsim.scenarios.run.trail;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashInTrailTest {

    @Test
    void showsTheCrashInWhichALockForgotItsClock(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("lock.yaml"), """
            stop: {at: 10s}
            network: {latency: 5ms..20ms}
            nodes: {n: {run: lock, count: 3}}
            faults:
              - {at: 2.053s, for: 179ms, pause: n3}
              - {at: 2.214s, for: 1ms, crash: n3}
              - {at: 2.625s, for: 53ms, crash: n3}
              - {at: 2.817s, for: 1ms, crash: n3}
            expect: [{always: mutual-exclusion}]
            """);

        Shell.in(directory)
                .with(AlgorithmRegistry.of(ImmutableList.of(ForgetfulLock.ALGORITHM)))
                .run("hunt", "lock.yaml", "--seeds", "100..100", "--brief")
                .assertSays(1, "2.817 n3 crashes");
    }
}
