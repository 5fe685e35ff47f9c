package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class LabInputsTest {

    @TempDir
    private Path directory;

    static List<Lab> labs() {
        return Labs.ALL;
    }

    private Shell.Said dsim(String line) {
        return Shell.in(directory).with("COLUMNS", "80").run(line.split(" "));
    }

    private JsonNode json(String line) {
        Shell.Said said = dsim(line + " --json");
        said.assertSays(0);
        return JsonMapper.shared().readTree(said.out());
    }

    private String digest(String arguments) {
        return json("run " + arguments).get("digest").asString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring | --starter p2 | --set workload[0].node=p2
        ring | --starter p2,p5 | --set workload[0].node=[p2,p5]
        bully-coordinator-collapses | --starter p2 | --set workload[0].node=p2
        chord --nodes 3 | --key mango | --set workload[0].key=mango --set workload[2].key=mango
        chord --nodes 3 | --value [a,b | --set workload[0].value='[a,b'
        chord --nodes 3 --bits 3 | --ids 0,1,3 | --set nodes.n.params.identifiers= --set nodes.n.params.ids=[0,1,3]
        chord-paper-ring | --key 9 | --set workload[0].key=9
        cristian | --clock phone=-7min | --set nodes.phone.clock.offset=-7min
        berkeley | --clock mit=1s --clock=kmc=-2s | --set nodes.mit.clock.offset=1s --set nodes.kmc.clock.offset=-2s
        bully --nodes 2 | --identity 9,1234567 --identity 4,4100200 | --set nodes.student.identity=[{"days":9,"su-id":1234567},{"days":4,"su-id":4100200}]
        """)
    @Tag("proof")
    void equalTheirLongFormsAlsoOnASavedRun(String lab, String input, String longForm) {
        String expected = digest(lab + " " + longForm);

        assertNotEquals(expected, digest(lab + " --out saved"));
        assertEquals(expected, digest(lab + " " + input));
        assertEquals(expected, digest("saved " + input + " --out changed"));
        dsim("replay changed").assertSays(0, expected);
        dsim("sweep " + lab + " " + input + " --seeds 1..2").assertSays(0);
        dsim("hunt " + lab + " " + input + " --seeds 1..2").assertSays(0);
    }

    @Test
    void leaveTheOtherStudentsToTheSeed() {
        // These are the days and the SU id that the lab's seed draws for student1.
        assertEquals(digest("bully"), digest("bully --identity 307,5222822"));
        assertNotEquals(digest("bully --seed 4"), digest("bully --seed 4 --identity 307,5222822"));
        dsim("measure elections bully --identity 40,1234567 --sizes 3,8 --seeds 1..2")
                .assertSays(0);
    }

    @ParameterizedTest
    @CsvSource({"p2, 73", "p5, 34", "p8, 13"})
    void letBullyCostTheSquareOfTheHigherNodesPlusNine(String starter, int messages) {
        assertEquals(
                messages,
                json("run bully-coordinator-collapses --starter " + starter)
                        .at("/metrics/election.messages/value")
                        .asInt());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run ring | --starter p9
        run ring | --starter 9
        run ring --nodes 4 | --starter p6
        sweep ring | --starter p2,p9
        sweep ring --nodes 4,8 | --starter p6
        sweep ring --vary nodes.p.count=4,8 | --starter p6
        diff ring | --starter p9
        measure elections ring --sizes 4,8 | --starter p6
        measure elections bully --sizes 2 --identity 1,1234567 --identity 2,1234567 | --identity 3,1234567
        run chord | --key
        run chord | --bits 3
        run chord --nodes 4 | --ids 0,1,3
        run cristian | --clock 5s
        run cristian | --clock watch=5s
        run cristian | --clock phone=5
        run cristian --clock phone=1s | --clock phone=2s
        run bully | --identity 400,1234567
        run bully --identity 4,1234567 | --identity 4,1234567
        run bully --nodes 1 --identity 4,1234567 | --identity 5,1234567
        """)
    void refuseABadValueUnderItsOption(String command, String input) {
        Shell.Said said = dsim(command + " " + input);

        assertEquals(2, said.exitCode());
        assertTrue(said.err().startsWith("dsim: " + input), said.err());
        assertFalse(said.err().contains(".yaml"), said.err());
    }

    @Test
    void chooseTheStarterOfAStudy() {
        String study = "measure elections bully-coordinator-collapses --sizes 4,8 --seeds 1..2";
        JsonNode expected = json(study + " --set workload[0].node=p2").required("sizes");

        assertEquals(expected, json(study + " --starter p2").required("sizes"));
        assertNotEquals(expected, json(study + " --starter p3").required("sizes"));
        dsim("measure elections ring-leader-crash --starter p2").assertSays(2, "--starter");
    }

    @Test
    void acceptAStarterThatOnlyThePointsOfASweepHave() {
        dsim("sweep ring --starter p12 --vary nodes.p.count=12,16 --seeds 1..2").assertSays(0);
    }

    @Test
    void keepTheLineOfAnErrorInAPriceFile() throws IOException {
        Files.writeString(directory.resolve("prices.csv"), "0,EUR,USD,1.10\n1,EUR,USD,abc\n");

        dsim("run arbitrage --script prices.csv").assertSays(2, "line 2, column 11");
    }

    @Test
    void replaceABirthdayByAReadyIdentity() {
        Shell.Said said = dsim("run bully --birthday 03-14 --su-id 4100200");
        String offered = said.err().substring(said.err().indexOf("run bully")).strip();

        assertEquals(2, said.exitCode());
        assertTrue(offered.matches("run bully --identity [0-9]+,4100200"), offered);
        dsim(offered).assertSays(0, "4100200");
    }

    @Test
    void giveWayToAParameterOfTheSameName() {
        assertTrue(json("run arbitrage --clock feed").get("overrides").has("nodes.detector.params.clock"));
    }

    @Test
    void nameTheNodesThatAParameterChanges() {
        assertTrue(dsim("run cristian --offset 5s").err().contains("server"));
        assertTrue(dsim("run berkeley --offset 5s").err().contains("kmc, mit, tapmi, sols"));
        assertEquals("", dsim("run cristian --tries 3").err());
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("proof")
    void fillTheFirstScreenOfTheHelpWithValidExamples(Lab lab) throws IOException {
        Files.writeString(directory.resolve("prices.csv"), "0,EUR,USD,1.10\n");
        String help = dsim("run " + lab.name() + " --help --brief").out();

        assertTrue(help.lines().mapToInt(line -> 1 + (line.length() - 1) / 80).sum() < 24, help);
        lab.alternative().ifPresent(other -> dsim(other.arguments()).assertSays(0));
        for (Input input : lab.inputs()) {
            assertTrue(help.contains(input.usage()), help);
            dsim("run " + lab.name() + " --amount 1").assertSays(2, input.usage());
            Shell.Said said = dsim("run " + lab.name() + " --until 1ms " + input.usage());
            assertTrue(List.of(0, 1, 5).contains(said.exitCode()), said.err());
        }
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("proof")
    void areFollowedOnlyByParametersThatTheLabAccepts(Lab lab) {
        String help = dsim("run " + lab.name() + " --help").out();
        List<String> options = Pattern.compile("--[a-z-]+")
                .matcher(help.substring(help.indexOf("  this lab")))
                .results()
                .map(MatchResult::group)
                .toList();

        assertFalse(options.isEmpty());
        for (String option : options) {
            dsim("run " + lab.name() + " " + option + "=").assertSays(2, option + " needs a value");
        }
    }

    @Test
    void offerTheNarrationAfterAnUnchangedLab() {
        dsim("run ring --brief").assertSays(0, "dsim run ring --narrate");
        dsim("run ring --narrate --brief").assertSays(0, "--starter p2");
        assertTrue(json("run ring").get("next").toString().contains("replay"));
    }

    @Test
    void offerThePageInsteadOfALongNarration() {
        dsim("run gossip --brief").assertSays(0, "dsim run gossip --html gossip.html");
        dsim("run gossip --html gossip.html --brief").assertSays(0, "--nodes seed=5");
    }

    @Test
    void listTheWholeQuestionsInTwoLinesEach() {
        String list = dsim("list labs --brief").out();

        assertTrue(list.lines().count() <= 2L * Labs.ALL.size(), "shorten a title or a question:\n" + list);
        json("list labs")
                .get("scenarios")
                .forEach(lab -> assertTrue(
                        list.replaceAll("\\s+", " ")
                                .contains(lab.get("question").asString()),
                        list));
    }
}
