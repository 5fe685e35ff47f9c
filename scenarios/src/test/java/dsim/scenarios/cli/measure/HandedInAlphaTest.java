package dsim.scenarios.cli.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.document.Numbers;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The sentences, the table and the figure for a user's own overlay say the same, and rest on true degrees.
class HandedInAlphaTest {

    private final Path directory;

    HandedInAlphaTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }

    private Shell.Said measure(String rule, String options) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {at: 7s}
            nodes:
              seed: {run: gossip-seed}
              p: {run: gossip-peer, count: 50, start: {at: 1s, every: 100ms}, params: {attach: %s, messages: 0}}
            """.formatted(rule));
        return dsim("measure alpha s.yaml --bootstrap 0 --brief --html a.html --svg a.svg " + options);
    }

    private JsonNode report() {
        return JsonMapper.shared().readTree(directory.resolve("a.json"));
    }

    private String figure() throws IOException {
        return Files.readString(directory.resolve("a.svg"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"uniform", "top-half"})
    @Tag("proof")
    void aNoShowsNoAlphaForAnySize(String rule) throws IOException {
        String text = measure(rule, "--sizes 12,50 --seeds 1..10").out();

        assertThat(report().at("/overlays/1/verdictQuoted").asString()).isEqualTo("no");
        assertThat(report().get("overlays"))
                .allMatch(row ->
                        row.get("alphaShown").isNull() && row.get("alphaUsual").isNumber());
        assertThat(text).doesNotContainPattern("\\d\\.\\d\\d").doesNotContain("theory", "  s.yaml  ");
        assertThat(figure()).contains("Degrees of 50").doesNotContain("α");
    }

    @Test
    void theFigureOfAYesShowsTheDegreesWithTheAlphaOfTheAnswer() throws IOException {
        measure("preferential", "--seeds 1..5");

        String alpha = Numbers.fixed(report().at("/overlays/0/alphaShown").asDouble(), 2);
        assertThat(report().at("/answer").toString()).contains(alpha);
        assertThat(figure()).contains("Degrees of 50", alpha);
    }

    @Test
    void aSmallerSizeAddsNoRemark() throws IOException {
        measure("uniform", "--sizes 50 --seeds 1..3");
        JsonNode alone = report().get("answer");

        measure("uniform", "--sizes 3,12,50 --seeds 1..3");

        assertThat(report().get("answer")).isEqualTo(alone);
    }

    @Test
    void aFailureOfASmallerSizeIsNamedWithThatSize() throws IOException {
        measure("uniform", "--sizes 5,50 --seeds 3..4 --set expect=[{at:\tend,metric:\toverlay.edges,min:\t20}]");

        assertThat(report().get("answer").toString())
                .contains("--nodes 5 --seed 3")
                .doesNotContain("--nodes 50");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "peer,degree a,1 b,1 a,2 c,1 | | 2",
                "time,peer,degree 1,a,1 2,b,1 3,a,2 4,c,1 | | 2",
                "run,peer,degree 1,a,1 1,b,1 1,a,2 2,c,1 | | 2",
                "run,peer,degree 1,a,1 1,b,1 2,a,2 2,c,1 | | 0",
                "p1,1 p2,1 p1,2 p3,1 | | 2",
                "12:00:01,p1,1 12:00:02,p2,1 12:00:03,p1,2 12:00:04,p3,1 | | 2",
                "p1,1 p2,1 p1,2 p3,1 | --column=2 | 0",
                "p1,1 p2,1 p4,2 p3,1 | | 0",
                "degree,1 degree,1 degree,2 degree,1 | | 0",
                "ip,port,degree h,6001,1 h,6002,2 h,6003,1 | | 0",
                "peer,degree a,1 b,1 a,2 c,1 | --column=degree | 0"
            })
    void aTableOfDegreesListsEachPeerOncePerRun(String table, String option, int exitCode) throws IOException {
        Files.writeString(directory.resolve("t.csv"), table.replace(' ', '\n'));

        for (String study : new String[] {"alpha", "powerlaw"}) {
            Shell.Said said = dsim("measure " + study + " t.csv --bootstrap 0" + (option == null ? "" : " " + option));

            assertThat(said.exitCode()).as(said.err()).isEqualTo(exitCode);
        }
    }
}
