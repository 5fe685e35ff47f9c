package dsim.scenarios.program.jvm;

import com.google.common.util.concurrent.Uninterruptibles;
import dsim.scenarios.program.DebugPortException;
import dsim.scenarios.program.Debugger;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The JDK's agent for debuggers, in the JVM of a node.
final class DebugAgent {

    private static final Pattern LISTENING = Pattern.compile("Listening for transport \\S+ at address: ([0-9]+)\\n");
    private static final Pattern BIND_FAILED = Pattern.compile("bind failed: (.+)");

    private DebugAgent() {}

    /// The option with which a JVM waits for a debugger before it runs.
    static String option(Debugger debugger) {
        return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:" + debugger.port();
    }

    /// Waits until the agent listens, and reports its port. If it cannot, the JVM ends with the reason in its log.
    static void announce(JvmProcess process, Debugger debugger) {
        while (process.isAlive()) {
            Matcher listening = LISTENING.matcher(process.log());
            if (listening.find()) {
                debugger.onListening(Integer.parseInt(listening.group(1)), () -> process.kill(true));
                return;
            }
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(20));
        }
        Matcher failure = BIND_FAILED.matcher(process.log());
        if (failure.find()) {
            process.kill(true);
            throw new DebugPortException(debugger, failure.group(1));
        }
    }
}
