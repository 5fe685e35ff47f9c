package dsim.scenarios.catalogue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// An exercise is told in its own terms: the lab's sample values change nothing, and all views write a quantity alike.
class ExerciseTermsLawTest {

    @TempDir
    private Path directory;

    /// The three views of a run. Simultaneous steps may come in any order, so steps and captions are sorted.
    private record Views(String answer, List<String> steps, List<String> captions) {}

    /// The expected quantities are worked out by hand.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cristian | --clock server=10:46:23.547 --latency 9ms --min-delay 4ms   | 10:46:23.547; 18 ms; 10:46:23.556; ± 5 ms
            cristian | --clock server=10:54:28.342 --latency 0s                    | 10:54:28.342; ± 0 s
            cristian | --clock 5:09:25.300,5:08:15.100 --latency 400ms             | 05:09:25.700; ± 400 ms; +1 min 9.8 s
            berkeley | --clock 3:00,3:02,3:16 --latency 0s                         | 03:06:00; +2 min; +16 min; -10 min
            berkeley | --clock 740s,701s,737s,742s --latency 0s                    | -39 s; -10 s; +29 s
            chord    | --bits 7 --ids 16,32,45,80,96,112 --starter 80 --key 42     | 80; 16; 32; 45
            chord    | --bits 5 --ids 1,4,9,11,14,18,20,21,28 --starter 1 --key 26,12 | 18; 21; 28; 14
            chord    | --bits 4 --ids 3,7,11,14 --starter 7 --key 4,mango,15       | mango; 11; 14
            """)
    @Tag("proof")
    void samplesChangeNothing(String lab, String options, String quantities) throws IOException {
        String shipped = new String(AlgorithmRegistry.ofClassPath().scenarios().read(lab + "-lab.yaml"), UTF_8);
        String other = shipped.replace("offset: +", "offset: -1")
                .replace("offset: -4", "offset: +7")
                .replace("apple", "pear")
                .replace("lime", "5")
                .replace("value: red", "value: blue")
                .replace("value: green", "value: sour");

        Views views = viewsOf(shipped, lab, options);

        assertNotEquals(shipped, other);
        assertEquals(views, viewsOf(other, lab, options));
        assertEquals(views.steps(), views.captions());
        for (String quantity : quantities.split("; ", -1)) {
            assertTrue(views.answer().contains(quantity), quantity + " in " + views.answer());
            assertTrue(views.steps().toString().contains(quantity), quantity + " in " + views.steps());
        }
    }

    private Views viewsOf(String yaml, String lab, String options) throws IOException {
        Path folder = Files.createTempDirectory(directory, lab);
        Files.writeString(folder.resolve(lab + "-lab.yaml"), yaml);
        String line = "run " + lab + "-lab.yaml " + options + " --narrate --brief --html page.html";
        Shell.Said said = Shell.in(folder).with("COLUMNS", "500").run(line.split(" "));
        said.assertSays(0);
        String[] parts = said.out().split("\n\n", 2);
        List<String> steps = parts[0].lines()
                .map(step -> step.replaceFirst(" *[0-9.]+ s  ", ""))
                .sorted()
                .toList();
        return new Views(parts[1].replaceFirst("(?s)PASS.*", ""), steps, captionsOf(folder.resolve("page.html")));
    }

    private static List<String> captionsOf(Path page) throws IOException {
        Matcher data = Pattern.compile("text/plain\">([^<]+)").matcher(Files.readString(page));
        assertTrue(data.find());
        JsonNode scene;
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(data.group(1))))) {
            scene = new ObjectMapper()
                    .readTree(new String(in.readAllBytes(), UTF_8).split("\0|\n", 2)[0])
                    .get("scene");
        }
        Map<Integer, String> sentences = new HashMap<>();
        scene.get("sentences")
                .forEach(each -> sentences.put(each.get(0).asInt(), each.get(1).asString()));
        List<String> captions = new ArrayList<>();
        scene.get("steps")
                .forEach(step -> captions.add(
                        step.get(2).asString().isEmpty()
                                ? sentences.get(step.get(1).asInt())
                                : step.get(2).asString()));
        return captions.stream()
                .map(caption -> caption.replace('\u00a0', ' '))
                .sorted()
                .toList();
    }

    private Shell.Said dsim(String line) {
        return Shell.in(directory).with("COLUMNS", "500").run(line.split(" "));
    }

    @Test
    void aReplayTellsTheSameSteps() {
        String run = dsim("run cristian --clock server=9:00 --latency 9ms --narrate --brief --out saved")
                .out();

        String replay = dsim("replay saved --narrate --brief").out();

        assertTrue(replay.contains(run.substring(0, run.indexOf("\n\n"))), replay);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10,2 | 10 2
            15   | 15
            """)
    @Tag("proof")
    void newKeysReplaceAllKeysOfASavedRun(String keys, String expected) {
        dsim("run chord --bits 4 --ids 3,7,11,14 --key 6,10,15 --out saved").assertSays(0);

        JsonNode report = new ObjectMapper()
                .readTree(dsim("run saved --key " + keys + " --json").out());

        List<String> read = new ArrayList<>();
        for (JsonNode row : report.get("chordRequests")) {
            if (row.get("request").asString().equals("get")) {
                read.add(row.get("key").asString());
            }
        }
        read.remove("lime");
        assertEquals(List.of(expected.split(" ")), read);
    }

    @Test
    void theAnswerNamesAStarterThatTheUserHasNotChosen() {
        dsim("run chord --bits 4 --ids 3,7,11,14 --key 6,10 --brief").assertSays(0, "each lookup starts at node 3.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            chord --bits 4 --ids 3,7,11,14 --key 6 --until 50s                | no lookup of your keys | owns the key
            chord --bits 4 --ids 3,7,11,14 --key 6 --starter 7 --crash 7@60s  | it starts nothing      | lime
            chord --bits 4 --ids 1,5,7,10,13 --key 8                          | add --successors 1     | lime
            chord --bits 4 --ids 1,5,7,10,13 --key 8 --successors 1           | 1 → 5 → 7 → 10         | add --successors
            cristian --clock server=9:07 --clock phone=9:00 --latency 20ms    | phone sets its clock   | and laptop
            berkeley --clock 10:00:04,10:00:05,10:00:02,10:00:08 --crash mit@1s | meet at 10:00:05.666667 | 05.666666
            """)
    @Tag("proof")
    void theAnswerKeepsToTheQuestion(String line, String shown, String hidden) {
        String answer = dsim("run " + line + " --brief").out();

        assertTrue(answer.contains(shown), answer);
        assertFalse(answer.contains(hidden), answer);
    }

    @Test
    void aLongListOfKeysIsAnsweredCompletely() {
        String keys = joined(IntStream.range(0, 32).boxed().toList(), ",");

        dsim("run chord --bits 5 --ids 3,17 --key " + keys + " --brief").assertSays(0, "3 (key 0)", "3 (key 31).");
    }

    @Test
    void detailsKeepTheFormingOfTheRing() {
        String line = "run chord --bits 4 --ids 3,7,11,14 --key 6 --narrate";

        assertFalse(dsim(line).out().contains("is a ring of one member"));
        dsim(line + " --details").assertSays(0, "n1 (3) is a ring of one member", "put lime");
    }

    @Test
    void clocksMeetAtTheirAverageAlthoughOneMissesTheFirstRound() {
        dsim("run berkeley --clock 3:00,3:25,2:50 --partition kmc@0s+30s")
                .assertSays(0, "meet at 03:05:00", "02:55:00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            berkeley --clock 12:55pm,1:05PM,1pm      | 13:00:00
            berkeley --clock 11:59pm,12:03am         | 00:01:00
            berkeley --clock 12:55,13:05,13:00       | 13:00:00
            berkeley --clock 1:00am,11:00am          | 06:00:00
            berkeley --clock 9:00,20:00              | 14:30:00
            berkeley --clock 3:00,3:25,2:50          | 03:05:00
            chord --bits 6 --ids 8,42,56 --key 54    | 56 owns
            chord --nodes 3 --key K54                | K54
            """)
    void aValueWithOneMeaningGetsItsAnswer(String line, String result) {
        Shell.Said said = dsim("run " + line + " --json");

        assertTrue(said.out().contains(result), said.out());
        assertEquals(0, new ObjectMapper().readTree(said.out()).get("warnings").size(), said.err());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            berkeley --clock 12:55,1:05,1:00                 | am or pm
            berkeley --clock 3:00pm,3:25,2:50                | am or pm
            berkeley --clock master=12:55 --clock kmc=1:05   | am or pm
            chord --bits 6 --ids 8,42,56 --key K54           | --key 54
            chord --bits 6 --ids 8,42,56 --key 7,key_9       | --key 9
            chord --nodes 3 --key 6,10,15                    | --ids
            """)
    void aValueWithTwoMeaningsIsRefused(String line, String advice) {
        dsim("run " + line).assertSays(2, advice);
    }

    @Test
    void listedKeysFollowThePapersLookup() {
        checkRandomRing(1);
    }

    @Test
    @Tag("proof")
    void listedKeysFollowThePapersLookupInManyRings() {
        for (int seed = 2; seed <= 20; seed++) {
            checkRandomRing(seed);
        }
    }

    private void checkRandomRing(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int bits = 5 + seed % 8;
        List<Integer> ids =
                random.ints(0, 1 << bits).distinct().limit(2 + seed).boxed().toList();
        List<Integer> keys =
                random.ints(0, 1 << bits).distinct().limit(5).boxed().toList();

        Shell.Said said = dsim("run chord --bits " + bits + " --ids " + joined(ids, ",") + " --starter "
                + ids.getFirst() + " --key " + joined(keys, ",") + " --brief");

        for (int key : keys) {
            List<Integer> path = path(new TreeSet<>(ids), bits, ids.getFirst(), key);
            String row = "get " + key + " found " + path.getLast() + " " + joined(path, " → ") + "\n";
            assertTrue(said.out().replaceAll(" +", " ").contains(row), "seed " + seed + ": " + row + said.out());
        }
    }

    /// The lookup of Stoica et al., by a node that knows which keys it owns.
    private static List<Integer> path(SortedSet<Integer> ring, int bits, int starter, int key) {
        int size = 1 << bits;
        int owner = successor(ring, key);
        List<Integer> path = new ArrayList<>(List.of(starter));
        for (int node = starter; node != owner; path.add(node)) {
            int next = successor(ring, (node + 1) % size);
            for (int i = 0; i < bits; i++) {
                int finger = successor(ring, (node + (1 << i)) % size);
                if (finger != node && Math.floorMod(finger - node, size) < Math.floorMod(key - node, size)) {
                    next = finger;
                }
            }
            node = next;
        }
        return path;
    }

    private static int successor(SortedSet<Integer> ring, int id) {
        return ring.tailSet(id).stream().findFirst().orElse(ring.first());
    }

    private static String joined(List<Integer> numbers, String separator) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }
}
