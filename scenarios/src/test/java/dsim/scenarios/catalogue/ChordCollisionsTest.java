package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.Dialect;
import dsim.algorithms.chord.protocol.WireFormat;
import dsim.codec.Transport;
import dsim.document.Status;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.storage.migration.DefinitionMigration;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SeededTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keys with the same identifier keep their own values. The oracle is a map.
class ChordCollisionsTest {
    @TempDir
    private Path directory;

    /// Twenty keys share eight identifiers. Requests alternate with joins, and also read and remove keys that were
    /// never stored.
    @Tag("proof")
    @SeededTest(seeds = 20)
    void aRingIsAMap(Seed seed) {
        Rng random = new Rng(StreamKey.of(seed, "requests"));
        Map<Integer, String> map = new HashMap<>();
        List<String> workload = new ArrayList<>();
        List<Optional<String>> expected = new ArrayList<>();
        for (int i = 0; i < 120; i++) {
            int members = 1 + i / 20;
            int key = random.below(20);
            String action = random.pick(List.of("put", "put", "get", "get", "remove"));
            switch (action) {
                case "put" -> map.put(key, "v" + i);
                case "remove" -> map.remove(key);
                default -> expected.add(Optional.ofNullable(map.get(key)));
            }
            workload.add("{at: %dms, do: %s, node: n%d, key: k%d%s}"
                    .formatted(
                            10_000 * members + 500 * i,
                            action,
                            1 + random.below(members),
                            key,
                            action.equals("put") ? ", value: v" + i : ""));
        }

        for (String rules : List.of("corrected", "classroom")) {
            String yaml = """
                    seed: %s
                    stop: {at: 130s}
                    network: {latency: 5ms..20ms, codec: always}
                    nodes: {n: {run: chord, count: 6, start: {every: 20s}, params: {bits: 3, identifiers: random, rules: %s}}}
                    workload: [%s]
                    expect: [{linearizable: map}, {finally: keys-at-their-owner}]
                    """.formatted(seed, rules, String.join(", ", workload));
            List<Optional<String>> read = new ArrayList<>();
            RunResult result = ScenarioRun.evaluate(Scenario.parse(yaml), event -> {
                if (event.subject() instanceof ChordObservation.Answered request
                        && request.request().equals("get")) {
                    read.add(request.answer().value().map(cells -> cells.get("value")));
                }
            });

            assertEquals(expected, read, rules);
            assertEquals(Status.PASS, result.outcome(), rules);
            assertEquals(
                    map.size(), 6 * result.metrics().get("chord.keys").value().orElseThrow(), 1e-9, rules);
        }
    }

    /// The digest is the one that 0.9.0 prints for this run, which removes a key.
    @Test
    void aRunWithoutACollisionKeepsItsDigest() {
        Shell.in(directory)
                .run(
                        "run",
                        "chord-join-and-query",
                        "--set=nodes.n.params.bits=10",
                        "--json",
                        "--set=nodes.n.params.report-all-fingers=false")
                .assertSays(ExitCode.OK, "f1a7a22233052c5f973f989c1bbba916");
    }

    /// 0.9.0 has stored this run with its event log, when a removal named no key.
    @Test
    void aStoredRemovalStillReplays() {
        Shell.in(directory)
                .run(
                        "replay",
                        Path.of("src/test/resources/chord-removal")
                                .toAbsolutePath()
                                .toString())
                .assertSays(ExitCode.OK, "identical");
    }

    @Test
    void aStoredRingSharesValuesUnlessItHasAnotherBug() {
        String group =
                "nodes:\n  n:\n    run: chord\n    params:\n      bits: 3\n      recover: false\n      report-all-fingers: false\n      stay-away: false\n      draws-by-name: false\n%s    up: unlimited\n";
        String sharing = group.formatted("      bug: shared-value\n");
        String exercise = group.formatted("      bug: unchecked-pointer\n");
        Map<String, Integer> revisions = Map.of("chord", 4);

        assertEquals(sharing, DefinitionMigration.of(group.formatted("      bug: none\n"), 3, revisions, false));
        assertEquals(sharing, DefinitionMigration.of(group.formatted(""), 3, revisions, false));
        assertEquals(exercise, DefinitionMigration.of(exercise, 3, revisions, false));
    }

    @Test
    void aRecordedLiveRemovalStillReplays() {
        Shell.in(directory)
                .run(
                        "replay",
                        Path.of("src/test/resources/chord-removal.rec")
                                .toAbsolutePath()
                                .toString())
                .assertSays(ExitCode.OK, "identical: ");
    }

    /// With 5 bits, Riga and Lima both hash to 7.
    @Test
    void theDialectOfTheCourseNamesKeysThatItMixesUp() {
        WireFormat format = new WireFormat(Dialect.F24, OptionalInt.of(5), Optional.empty(), Transport.Kind.STREAM);

        assertTrue(format.collisionWarning(List.of("Riga", "Lima")).contains("Riga"));
        assertFalse(format.collisionWarning(List.of("Riga", "Riga")).contains("Riga"));
    }
}
