package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/// Exercises of textbooks and courses, typed as they are printed. The expected values are their published answers.
class PublishedExercisesTest {

    @TempDir
    private Path directory;

    private WorkedExample run(String arguments) {
        return WorkedExample.ofCommand(directory, "run " + arguments).hasVerdict("pass");
    }

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"''", "--latency 100ms"})
    void averageThreeClocks(String network) {
        run("berkeley --clock 13:15:15,13:15:05,13:16:07 " + network)
                .has("/round/0/correction", 14)
                .has("/round/1/correction", 24)
                .has("/round/2/correction", -38)
                .prints("3 nodes", "average, 13:15:29.", "13:15:05 -10 s +24 s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # lab                       | saved                             | change            | the same in one command
        bully-coordinator-collapses | --ids 1,2,3,4 --starter 3         | --ids 1,2,3,4,5,6 | --ids 1,2,3,4,5,6 --starter 3
        ring                        | --ids 1,2,3,4 --starter 3         | --ids 6,5,3,2     | --ids 6,5,3,2 --starter 3
        cristian                    | --clock server=9:00 --clock phone=-7s,laptop=9:02 --latency 9ms | --latency 20ms | --clock server=9:00 --clock phone=-7s,laptop=9:02 --latency 20ms
        berkeley                    | --clock 3:00,3:25,2:50            | --latency 100ms   | --clock 3:00,3:25,2:50 --latency 100ms
        berkeley                    | --clock 3:00,3:25,2:50            | --latency 100ms --clock kmc=3:31 | --clock 3:00,3:31,2:50 --latency 100ms
        """)
    @Tag("proof")
    void keepTheirInputsWhenASavedRunIsChanged(String lab, String saved, String change, String atOnce) {
        dsim("run " + lab + " " + saved + " --out saved");

        Shell.Said changed = dsim("run saved " + change + " --json");

        assertEquals(digestIn(dsim("run " + lab + " " + atOnce + " --json")), digestIn(changed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # first change                     | second change
        --clock kmc=3:31                   | --latency 100ms
        --set nodes.kmc.clock.offset=210min | --latency 100ms --clock kmc=3:31
        --clock kmc=4:00                   | --latency 100ms --set nodes.kmc.clock.offset=12659.8s
        --clock kmc=4:00                   | --latency 100ms --set nodes.kmc.clock={"offset":"12659.8s"}
        """)
    @Tag("proof")
    void keepTheLatestClocksWhenASavedRunIsChangedTwice(String first, String second) {
        dsim("run berkeley --clock 3:00,3:25,2:50 --out saved");
        dsim("run saved " + first + " --out changed");

        Shell.Said twice = dsim("run changed " + second + " --json");

        assertEquals(digestIn(dsim("run berkeley --clock 3:00,3:31,2:50 --latency 100ms --json")), digestIn(twice));
    }

    private static String digestIn(Shell.Said said) {
        return JsonMapper.shared().readTree(said.out()).required("digest").asString();
    }

    @Test
    void leaveAFaultyClockOutOfTheAverage() {
        run("berkeley-three-clocks --clock 3:00,3:25,2:50,9:10 --gamma 45min")
                .prints("average, 03:05:00.", "03:25:00 +25 min -20 min", "leaves clock4 out", "within 45 min");
    }

    @Test
    void averageOffsetsWithoutDelay() {
        run("berkeley --clock 0s,25min,-10min").has("/round/0/correction", 300).has("/round/1/correction", -1200);
    }

    /// The differences are 0, +20 s and +40 s.
    @ParameterizedTest
    @CsvSource({"'23:59:50,0:00:10,0:00:30', 00:00:10", "'0:00,0:00:20,0:00:40', 00:00:20"})
    void averageClocksAroundMidnight(String clocks, String average) {
        run("berkeley --clock " + clocks).prints("average, " + average + ".");
    }

    /// The lab's other offsets are +25 s, -40 s and +60 s, so the five clocks are on average 9 s ahead of the master's
    /// clock.
    @Test
    void countOffsetsFromATimeOfDay() {
        run("berkeley --clock master=12:00 --clock sols=0s").prints("average, 12:00:09.");
    }

    @ParameterizedTest
    @CsvSource({"''", "--dialect ntp"})
    void addHalfOfTheRoundTripToTheServersTime(String dialect) {
        run("cristian --clock server=10:54:28.342 --latency 10ms --min-delay 8ms " + dialect)
                .prints("phone 10:54:28.342 20 ms", "to 10:54:28.352 ± 2 ms.");
    }

    /// The reply arrives when the phone shows 5:08:15.900.
    @Test
    void correctAClientThatAsksAtAGivenTime() {
        run("cristian --clock 5:09:25.300,5:08:15.100 --latency 400ms").prints("05:09:25.700 ± 400 ms +1 min 9.8 s");
    }

    @Test
    void followTheFingersFromTheStarter() {
        run("chord --bits 7 --ids 16,32,45,80,96,112 --starter 80 --key 42")
                .prints("80 → 16 → 32 → 45", "finger of 80", "81, 82, 84, 88, 96 96", "6 112 112", "7 16 16");
    }

    /// Only the fingers of node 16 start at 17.
    @Test
    void listTheStartersFingersInJson() {
        Shell.Said said = dsim("run chord --bits 7 --ids 16,32,45,80,96,112 --starter 16 --key 20 --json");

        assertEquals(
                17,
                new ObjectMapper().readTree(said.out()).at("/fingers/0/start").asInt());
    }

    @Test
    void claimNoAccuracyIfTheRoundTripRefutesTheLeastDelay() {
        run("cristian --clock server=10:54:28.342 --latency 10ms --min-delay 18ms")
                .prints("10:54:28.352 ± ?", "Lower min-delay.");
    }

    /// 3:00 is the master's time, and the average 3:05 is 11,100 s after midnight.
    @Test
    void measureNoErrorAgainstMidnight() {
        Shell.Said said = dsim("run berkeley --clock 3:00,3:25,2:50 --details --out saved");
        String looks = dsim("replay saved --until 1s").out().replace('\u00a0', ' ');

        assertFalse(said.out().contains("+11100"), said.out());
        assertTrue(looks.contains("+25 min") && looks.contains("-10 min"), looks);
    }

    @ParameterizedTest
    @CsvSource({"--su-id 1230151", "--set nodes.client.params.su-id=1230151"})
    void acceptAnyHeightIfAStudentNumberOverridesIt(String student) {
        run("bitcoin --height 20000 " + student).prints("151");
    }

    @Test
    void electTheHighestIdentifierOfARing() {
        run("ring --set nodes.p.run=chang-roberts --ids 3,32,5,80,6,12 --starter 6")
                .has("/metrics/election.messages", 17)
                .prints("p80 leads");
    }

    @ParameterizedTest
    @CsvSource({"'0,1,2,3,4,5,6,7'", "'1,2,5,6,3,7,0,4'", "'7,6,5,4,3,2,1,0'"})
    void letTheNextHighestProcessBullyTheOthers(String ids) {
        run("bully-coordinator-collapses --ids " + ids + " --starter 4")
                .has("/metrics/messages.by-type/Election", 6)
                .has("/metrics/messages.by-type/Ok", 3)
                .prints("p7 crashes", "p6 leads");
    }

    @Test
    void replayAndCanBeChangedAfterwards() {
        run("ring --ids 3,32,5 --out ring");
        run("berkeley --clock 3:00,3:25,2:50 --out clocks");

        dsim("replay ring").assertSays(0);
        dsim("replay clocks").assertSays(0, "03:05:00");
        run("./ring --ids 9,3 --starter 3").prints("p9 leads");
        run("clocks --clock mit=3:05").prints("average, 03:10:00.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        berkeley                    | --clock 3:00
        berkeley                    | --clock 3:00,25:00
        berkeley                    | --clock 3:00,,2:50
        berkeley                    | --clock watch=3:00
        berkeley --nodes kmc=3      | --clock 3:00,3:25
        cristian --latency 5ms..1s  | --clock server=3:00
        chord --ids 1,8,14          | --starter 9
        chord --ids 1,8,14,20 --virtual 2 --nodes 2 | --starter 8
        ring                        | --ids 3,5,3
        ring                        | --ids 3,x
        ring                        | --ids 3,500
        ring --nodes 3              | --ids 3,5
        ring --ids 3,5              | --starter 4
        bitcoin                     | --height 10001
        """)
    void areRefusedUnderTheOptionThatIsWrong(String command, String input) {
        Shell.Said said = dsim("run " + command + " " + input);

        assertEquals(2, said.exitCode());
        assertTrue(said.err().startsWith("dsim: " + input), said.err());
    }

    @ParameterizedTest
    @CsvSource({
        "--clock server=10:54:28 --min-delay 5ms, 2",
        "--clock server=10:54:28 --set nodes.phone.params.min-delay=5ms, 2",
        "'--clock 0s,7s --min-delay 5ms', 2",
        "--clock server=10:54:28 --min-delay 0ms, 0",
        "--clock phone=7s --min-delay 5ms, 0"
    })
    void askForTheLatencyIfNoDelayWouldRefuteTheLeastDelay(String options, int exitCode) {
        dsim("run cristian " + options).assertSays(exitCode, exitCode == 0 ? "PASS" : "--latency");
    }

    @Test
    void askForTheLatencyInASweepOverTheLeastDelay() {
        String sweep = "sweep cristian --clock server=10:54:28 --min-delay 0ms,5ms --seeds 1";

        dsim(sweep).assertSays(2, "--latency");
        dsim(sweep + " --latency 20ms").assertSays(0);
    }
}
