package dsim.scenarios.hunt;

import com.google.common.collect.Iterables;
import dsim.scenarios.testkit.PythonLab;
import dsim.testkit.Sample;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A hunt finds the bug of each Python exercise, and the mended program passes the scenario that the hunt has saved.
@Tag("proof")
class ExercisesIT {

    @TempDir
    Path directory;

    /// A sample leaves out the election, because `DocsTest` runs the same hunt from `hunt.md`.
    static Stream<Arguments> exercises() {
        return allExercises().skip(Sample.BEFORE_RELEASE.of(0, 1));
    }

    private static Stream<Arguments> allExercises() {
        return Stream.of(
                Arguments.of(
                        "bully",
                        "bully.py",
                        "both lead",
                        Map.of(
                                "self.members = request.*",
                                "pass",
                                "(def elect\\(self\\).*)",
                                "$1\n        self.members = self.join()")),
                Arguments.of(
                        "berkeley",
                        "master.py",
                        "ValueError",
                        Map.of("while report := .*", "for report in slave.makefile('rb'):")),
                Arguments.of(
                        "journal",
                        "store.py",
                        "linearizable",
                        Map.of("journal.flush\\(\\)", "journal.flush(); os.fsync(journal)")),
                Arguments.of(
                        "mutex",
                        "mutex.py",
                        "still held it",
                        Map.of("self.request < .*", "(self.request, self.id) < (message['clock'], message['id']):")),
                Arguments.of(
                        "store",
                        "replica.py",
                        "and later",
                        Map.of("(backup.sendall.*)", "$1; backup.makefile().readline()")),
                Arguments.of(
                        "subscriber",
                        "subscriber.py",
                        "changed size during iteration",
                        Map.of("received_at.items\\(\\)", "list($0)")));
    }

    @Test
    @Tag("release")
    void findsTheBugOfTheElectionWithTheDefaultSeedsAndVariations() {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.dsim("new python e --example bully").assertSays(0);

        lab.dsim("hunt e/chaos.yaml --no-shrink").assertSays(1, "both lead");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("exercises")
    void savesAScenarioThatOnlyTheMendedProgramPasses(
            String example, String file, String defect, Map<String, String> repairs) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.dsim("new python e --example " + example).assertSays(0);
        lab.dsim("run e/lab.yaml").assertSays(0);
        // With thread switches, shrinking the election takes minutes. So it gets the options that hunt.md shows.
        String options = example.equals("bully") ? " --seeds 36..41 --no-variations" : "";
        lab.dsim("hunt e/chaos.yaml" + options).assertSays(1, defect);
        String saved;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "hunt-*[0-9].yaml")) {
            saved = Iterables.getOnlyElement(files).getFileName().toString();
        }
        lab.dsim("run " + saved).assertSays(1);

        Path program = directory.resolve("e").resolve(file);
        for (Map.Entry<String, String> repair : repairs.entrySet()) {
            Files.writeString(program, Files.readString(program).replaceAll(repair.getKey(), repair.getValue()));
        }

        lab.dsim("run " + saved).assertSays(0);
    }
}
