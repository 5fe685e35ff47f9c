package dsim.junit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.algorithm.Algorithm;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.seeds.Judgement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The failure that [SimTest] reports for a user's own actor.
class TestScenarioTest {

    record Config() {}

    record Ping() {}

    private static final class Thrower implements Actor<Ping, String> {
        @Override
        public void onStart() {
            throw new IllegalStateException("planted");
        }

        @Override
        public void onMessage(Address from, Ping message) {}
    }

    @Test
    void runsAJavaFileWithItsChecks(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("Odd.java"), """
            record Ping() {}
            class Odd extends dsim.algorithm.Node<Ping> {
                public void onStart() {}
                public void onMessage(dsim.actor.Address from, Ping ping) {}
                @Finally boolean isNotFirst() { return !isFirst(); }
            }
            """);
        TestScenario test =
                TestScenario.read(getClass(), file.toString(), /* varies= */ false, AlgorithmRegistry.ofClassPath());
        Judgement judgement = test.judge(test.scenario().seed()).orElseThrow();

        AssertionError failure = assertThrows(AssertionError.class, () -> test.requirePassed(judgement));

        assertTrue(String.valueOf(failure.getMessage()).startsWith("finally is-not-first"), failure.getMessage());
    }

    @Test
    void reportsAnExceptionInsteadOfTheCheckThatItCutsShort(@TempDir Path directory) throws IOException {
        Algorithm<?, ?, ?> algorithm = Algorithm.<Config, Ping, String>named(
                        "thrower", Config.class, Ping.class, (_, _) -> new Thrower())
                .summary("throws at its start")
                .build();
        Path file = Files.writeString(directory.resolve("lab.yaml"), """
            stop: {at: 1s}
            nodes: {n: {run: thrower}}
            expect: [{at: end, metric: messages.sent, min: 1}]
            """);
        TestScenario test = TestScenario.read(
                getClass(), file.toString(), /* varies= */ false, AlgorithmRegistry.of(ImmutableList.of(algorithm)));
        Judgement judgement = test.judge(test.scenario().seed()).orElseThrow();

        AssertionError failure = assertThrows(AssertionError.class, () -> test.requirePassed(judgement));

        String message = String.valueOf(failure.getMessage());
        int line = assertInstanceOf(IllegalStateException.class, failure.getCause())
                .getStackTrace()[0]
                .getLineNumber();
        assertTrue(message.startsWith("no-actor-throws") && message.contains("TestScenarioTest.java:" + line), message);
        assertFalse(message.contains("messages.sent"), message);
    }
}
