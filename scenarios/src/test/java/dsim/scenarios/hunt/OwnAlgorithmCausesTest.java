package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.algorithm.Algorithm;
import dsim.algorithm.MetricDefinition;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.codec.RecordTransport;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A user's algorithm is written neither for reruns, nor for the short answer of a failure.
class OwnAlgorithmCausesTest {

    private static final String ANSWER = "Everybody keeps quiet.";

    record Config() {}

    record Word() {}

    @TempDir
    private Path directory;

    @Test
    void aFailureKeepsTheAnswer() throws IOException {
        run("messages.sent").assertSays(1, ANSWER);
    }

    @Test
    void aMetricThatThrowsOnlyInARerunDoesNotCostTheReport() throws IOException {
        run("per-crash").assertSays(1, "it was 6", "hunt");
    }

    private Shell.Said run(String metric) throws IOException {
        Algorithm<Config, Word, Word> quiet = Algorithm.<Config, Word, Word>named(
                        "quiet", Config.class, Word.class, (_, _) -> new Quiet())
                .summary("says nothing")
                .transport(_ -> RecordTransport.datagram(Word.class))
                .metric("per-crash", MetricDefinition.Unit.COUNT, "six, divided by the crashes", PerCrash::new)
                .answer(_ -> ANSWER)
                .build();
        Files.writeString(
                directory.resolve("own.yaml"),
                "{stop: {at: 2s}, nodes: {a: {run: quiet}}, faults: [{at: 1s, crash: a}], expect: [{at: end, min: 7, metric: "
                        + metric + "}]}");
        return Shell.in(directory)
                .with(AlgorithmRegistry.of(ImmutableList.of(quiet)))
                .run("run", "own.yaml", "--brief");
    }

    private static final class Quiet implements Actor<Word, Word> {

        @Override
        public void onStart() {}

        @Override
        public void onMessage(Address from, Word word) {}

        @Override
        public void onTimer(Word timer) {}
    }

    private static final class PerCrash implements Metric {

        private int crashes;

        @Override
        public void on(TraceEvent event) {
            crashes += event.kind() == TraceEvent.Kind.CRASH ? 1 : 0;
        }

        @Override
        public Measurement measurement() {
            int share = 6 / crashes;
            return Measurement.of(crashes, share);
        }
    }
}
