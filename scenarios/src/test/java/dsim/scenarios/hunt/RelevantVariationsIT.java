package dsim.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dsim.document.Answer;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.random.Seed;
import dsim.scenarios.hunt.shrink.FailureReport;
import dsim.scenarios.hunt.shrink.ScenarioShrinker;
import dsim.scenarios.hunt.shrink.Variations;
import dsim.scenarios.program.ProgramLab;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.ScenarioRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelevantVariationsIT {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "socket(AF_INET, SOCK_DGRAM).sendto(bytes(1), ('a', 7000)) | 1 |",
                "s = create_server(('', 7000)); create_connection(('a', 7000)).send(bytes(1)) | 1 | WRITES",
                "import threading; threading.Thread().start() | 1 | SWITCHES",
                "s = socket(AF_INET, SOCK_DGRAM); s.setblocking(False); s.recv(1) | 1 | SWITCHES",
                "pass | 2 | HASH"
            })
    void shortAnswerExplainsOnlyWhatCanMatter(String line, int nodes, Variation expected, @TempDir Path directory)
            throws IOException {
        ProgramLab lab = new ProgramLab(directory)
                .with("p.py", "from socket import *\n" + line + "\nimport time; time.sleep(1); 1 / 0");
        String groups = nodes == 1 ? "a: {python: p.py}" : "a: {python: p.py}, b: {python: p.py}";
        ScenarioShrinker.Failing failing =
                ScenarioShrinker.explicit(Variations.drawn(lab.read("nodes: {" + groups + "}")), Seed.of(1), "hunt");
        RelevantVariations relevant = new RelevantVariations();
        ScenarioRun.evaluate(failing.result().scenario(), relevant);

        List<Section> report = FailureReport.sections(failing, "s.yaml", Optional.empty(), relevant::contains);

        assertThat(Variation.values()).allMatch(each -> relevant.contains(each) == (each == expected));
        assertThat(variationsIn(report)).hasSize(3);
        assertThat(Answer.in(report).sentences())
                .filteredOn(variationsIn(report)::contains)
                .hasSize(expected == null ? 0 : 1);
    }

    private static List<String> variationsIn(List<Section> sections) {
        for (Paragraphs section : Iterables.filter(sections, Paragraphs.class)) {
            if (section.key().equals("variations")) {
                return section.paragraphs();
            }
        }
        return List.of();
    }
}
