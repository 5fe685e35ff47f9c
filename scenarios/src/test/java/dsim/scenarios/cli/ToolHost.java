package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Running;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.spi.ToolProvider;

/// A user's program that calls dsim. If all is well, it prints nothing, and exits with 0 while a server still runs.
final class ToolHost {

    private static final ToolProvider DSIM = ToolProvider.findFirst("dsim").orElseThrow();

    private ToolHost() {}

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
            thrown.printStackTrace();
            System.exit(1);
        });
        run(2, "live gcd --no-such-option");
        run(0, "measure elections --sizes 4 --seeds 1..1 --json");
        run(0, "measure alpha --sizes 100 --seeds 1..1 --bootstrap 0 --json");
        run(0, "run python.yaml --json");
        assertEquals(List.of(), ProcessHandle.current().descendants().toList());

        try (Running feed = start("serve pricefeed --port 0 --script prices.csv");
                Running detector = start("live arbitrage 127.0.0.1:" + feed.port() + " --clock feed")) {
            detector.prints("GBP").stop().assertSays(130, "102.273");
        }
        try (Running node = start("serve bitcoin --port 0 --network regtest")) {
            run(
                    0,
                    "live bitcoin 127.0.0.1:" + node.port() + " --network regtest --height 1 --json --answer-within "
                            + Running.PATIENCE);
        }
        run(
                0,
                "live gcd 127.0.0.1:" + start("serve gcd --port 0").port() + " --json --answer-within "
                        + Running.PATIENCE);
        System.exit(0);
    }

    private static Running start(String command) {
        return new Running((out, err) -> DSIM.run(out, err, command.split(" ", -1)));
    }

    private static void run(int exitCode, String command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        assertEquals(
                exitCode,
                DSIM.run(new PrintWriter(out), new PrintWriter(err), command.split(" ", -1)),
                () -> command + "\n" + out + err);
        assertTrue(
                exitCode == 0 ? out.toString().startsWith("{") : err.toString().startsWith("dsim: "), command);
    }
}
