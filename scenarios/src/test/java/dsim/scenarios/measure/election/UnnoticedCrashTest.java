package dsim.scenarios.measure.election;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The study's advice if nodes without probes hold no election after the leader's crash.
class UnnoticedCrashTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring  | {}
        ring  | {elect-on-start: true}
        bully | {probe-every: never}
        """)
    void theAdvisedProbesLeadToACount(String algorithm, String params, @TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "{stop: {at: 30s}, nodes: {p: {run: %s, count: 5, params: %s}}, faults: [{at: 5s, crash: leader}]}"
                        .formatted(algorithm, params));
        String study = "measure elections s.yaml --sizes 4 --seeds 1..1 --json";

        Shell.Said without = Shell.in(directory).run(study.split(" ", -1));
        Shell.Said with = Shell.in(directory).run((study + " --set nodes.p.params.probe-every=1s").split(" ", -1));

        assertThat(without.out() + without.err()).contains("probe-every: 1s").doesNotContain("MyCount");
        with.assertSays(0, "\"finished\": 1");
    }
}
