package dsim.scenarios.hunt;

import com.google.common.base.Ticker;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedAsWrittenTest {

    /// The program fails exactly if no interruption delays its threads.
    @Test
    void aHuntOfOneSeedSavesTheFailureThatVariationsHide(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("a.py", """
            import threading, time
            total = 0
            def count():
                global total
                for _ in range(10):
                    total += 1
                    time.sleep(0.1)
            begun = time.monotonic()
            threading.Thread(target=count).start()
            count()
            print("late" if time.monotonic() - begun > 1.002 else "early")
            """);
        lab.write("s.yaml", "{stop: {at: 9s}, nodes: {a: {python: a.py}}, expect: [{finally: {prints: late}}]}");

        lab.dsim("hunt s.yaml --seeds 1 --no-shrink").assertSays(1, "only without variations");

        lab.dsim("run hunt-s-1.yaml").assertSays(1);

        // With --for, the varied seeds come first, because the user asks for their failure rate.
        lab.dsim("run s.yaml --seed 1 --out saved").assertSays(1);
        Shell.in(directory)
                .with(Ticker.systemTicker())
                .run("hunt saved --run-programs --for 1ms --jobs 1 --no-shrink".split(" ", -1))
                .assertSays(1, "only without variations");
    }
}
