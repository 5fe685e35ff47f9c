package dsim.scenarios.bench;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dsim.scenarios.program.ProgramLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// A store with one synced file for each key. A power loss should take at most twice as long to simulate as a crash.
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 1)
@Measurement(iterations = 3)
@Fork(1)
@State(Scope.Thread)
public class PowerLossBenchmark {

    private static final String STORE = """
            import os, sys, time
            if not os.path.exists("key0"):
                for key in range(int(sys.argv[1])):
                    with open("next", "wb", 0) as file:
                        file.write(b"value")
                        os.fsync(file)
                    os.replace("next", f"key{key}")
            time.sleep(99)
            """;

    @Param({"2000", "5000"})
    public int keys;

    @Param({"crash", "power-loss"})
    public String fault = "";

    @Benchmark
    public ProgramLab.Ran store() throws IOException {
        Path directory = Files.createTempDirectory("dsim-bench");
        try {
            return new ProgramLab(directory)
                    .with("store.py", STORE)
                    .run("nodes: {s: {python: store.py " + keys + "}}\nfaults: [{at: 290ms, for: 1s, " + fault
                            + ": s}]");
        } finally {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
