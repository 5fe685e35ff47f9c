package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The seed draws the date of the clocks, and the numbers of a command line.
class DrawnValuesIT {

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("a.py", "print('<<' + (sys.argv[1:] or [datetime.datetime.now().isoformat()[:16]])[0] + '>>')");
    }

    private ImmutableSet<String> printed(int seed, String nodes) throws IOException {
        return Pattern.compile("<<(\\S+)>>")
                .matcher(lab.run("seed: " + seed + "\nnodes: " + nodes).out())
                .results()
                .map(found -> found.group(1))
                .collect(ImmutableSet.toImmutableSet());
    }

    @Test
    void drawsOneTimeOfTheYearForAllGroups() throws IOException {
        String nodes = "{a: &a {python: a.py, count: 2, clock: {year: 2024}}, b: *a}";

        String first = Iterables.getOnlyElement(printed(1, nodes));

        assertEquals(2024, LocalDateTime.parse(first).getYear());
        assertNotEquals(ImmutableSet.of(first), printed(2, nodes));
    }

    @Test
    void givesTheRangesToTheNodesInTurn() throws IOException {
        String nodes = "{a: {python: 'a.py {size:7|1000..9999}', count: 3}}";

        ImmutableSet<String> first = printed(1, nodes);

        assertTrue(String.join(" ", first).matches("7 [0-9]{4}"), first::toString);
        assertEquals(first, printed(1, nodes));
        assertNotEquals(first, printed(2, nodes));
    }

    @Test
    void leavesOtherBracesAndEarlierEditionsAlone() throws IOException {
        assertEquals(
                ImmutableSet.of("{size:7}", "{size:1..9}"),
                printed(1, "{a: {python: 'a.py {size:7}'}, b: {python: 'a.py {size:1..9}', edition: 4}}"));
    }

    @Test
    void refusesAReversedRange() throws IOException {
        lab.run("nodes: {a: {python: 'a.py {size:9..1}'}}").assertSays(2, "1..9");
    }
}
