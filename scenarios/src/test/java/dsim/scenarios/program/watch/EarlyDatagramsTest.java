package dsim.scenarios.program.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A sender's datagram at 1 s may precede the receiver's start. Its second datagram arrives.
class EarlyDatagramsTest {

    @ParameterizedTest
    @CsvSource({"2s, 9, true", "2s, 1, false", "0s, 9, false"})
    void areNamedOnlyIfTheRunDoesNotPass(String start, int wanted, boolean isNamed, @TempDir Path directory)
            throws IOException {
        RunResult result = new Transcripts(directory).run("- / > early, @ 4 & > late", """
                stop: {at: 5s}
                nodes: {receiver: {python: p.py, start: {at: %s}}, sender: {python: p.py}}
                expect: [{at: end, metric: messages.delivered, min: %d}]
                """.formatted(start, wanted));

        assertEquals(
                isNamed,
                result.warnings().toString().contains("receiver bound that port only later"),
                result.warnings().toString());
    }
}
