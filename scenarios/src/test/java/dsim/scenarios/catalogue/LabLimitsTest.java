package dsim.scenarios.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The results of labs on both sides of their timeouts, tolerances and sizes.
class LabLimitsTest {

    @TempDir
    private Path directory;

    private WorkedExample run(String arguments) {
        return WorkedExample.ofCommand(directory, "run " + arguments);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --messages 0                                        | vacuous
            --messages 1 --loss 100%                            | fail
            --messages 0 --set workload=[{"at":"90s","do":"say","node":"peer1"}] | pass
            --messages 0 --set workload=[{"at":"90s","do":"say","node":"peer3"}] | fail
            """)
    void gossipIsVacuousOnlyIfNoMessageWasPlanned(String options, String verdict) {
        run("gossip --nodes 5 --until 150s " + options).hasVerdict(verdict);
    }

    /// A lap of eight nodes takes 8 × 150 ms.
    @ParameterizedTest
    @CsvSource({"--until 9s", "--set stop.max-events=500"})
    @Tag("proof")
    void aRingNamesATimeoutThatIsShorterThanItsLap(String end) {
        String ring = "ring --latency 150ms " + end + " --coordinator-within ";

        run(ring + "1199ms").hasVerdict("fail").prints("takes 1.2 s", "nodes.p.params.coordinator-within");
        assertThat(run(ring + "1201ms").hasVerdict("pass").json().get("answer").toString())
                .doesNotContain("coordinator-within");
    }

    @Test
    void cristianShowsTheCorrectionOfAnOffsetFromAFile() throws IOException {
        WorkedExample.ofText(directory, """
                stop: {at: 5s}
                network: {latency: 20ms}
                nodes: {server: {run: time-server}, watch: {run: cristian, clock: {offset: -47s}}}
                """).prints("watch corrects its clock by +47 s.");
    }

    @ParameterizedTest
    @CsvSource({"400000GiB, 256KiB", "100000001KiB, 1KiB"})
    void aFileWithTooManyPiecesIsRefused(String size, String piece) {
        Shell.in(directory)
                .run("run", "torrent", "--size", size, "--piece", piece)
                .assertSays(2, "at most 100,000,000 pieces");
    }

    /// The GCD's client starts at 1 s, and may wait 5 s for its list. The last client of uppercase starts at 2 s.
    @ParameterizedTest
    @CsvSource({
        "gcd --answer-within 2s, 10, pass",
        "gcd --answer-within 10s, 16, pass",
        "gcd --answer-within 10s --crash m1@20s, 36, pass",
        "gcd --answer-within 10s --until 8s, 8, fail",
        "gcd --answer-within 10s --set stop.at=9s, 9, fail",
        "uppercase --answer-within 20s --service-time 19s, 22, pass",
        "uppercase --answer-within 20s --service-time 21s, 22, fail"
    })
    @Tag("proof")
    void aLabWaitsForItsClientsUnlessTheUserSetsTheEnd(String arguments, int seconds, String verdict) {
        run(arguments).hasVerdict(verdict).prints(" " + seconds + ".000 s of virtual time");
    }
}
