package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.Sample;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Adds random faults to each lab. Whatever the verdict, the short answer shows each fault that has begun. The oracle
/// is the command line.
class AnswerLawsTest {

    /// Only a long story folds rows.
    private static final int FAULTS_OF_LONG_STORY = 10;

    /// A lab, with some nodes that all run during a span of time.
    record Lab(String command, String nodes, int fromMillis, int toMillis) {}

    private record Fault(boolean isCrash, String node, int atMillis, int forMillis) {

        String option() {
            return (isCrash ? "--crash " : "--partition ") + node + "@" + atMillis + "ms"
                    + (forMillis == 0 ? "" : "+" + forMillis + "ms");
        }

        boolean isShownIn(String row) {
            String seconds =
                    BigDecimal.valueOf(atMillis, 3).stripTrailingZeros().toPlainString();
            return row.matches(" *" + Pattern.quote(seconds) + "\\.?0* .*")
                    && row.matches(".*\\b" + node + "\\b.*")
                    && row.matches(isCrash ? ".*crash.*" : ".*(cut off|splits).*");
        }
    }

    @TempDir
    private Path directory;

    static Stream<Lab> allLabs() {
        return Stream.of(
                new Lab("uppercase-datagram-lost", "server lucky unlucky", 2001, 2030),
                new Lab("gcd-greetings", "g client m1 late", 1001, 1200),
                new Lab("gcd-birthday-election", "gcd student1 student4 student5", 900, 12_000),
                new Lab("arbitrage-bellman-ford", "feed detector", 1, 60),
                new Lab("cristian-lab", "server phone laptop", 1, 500),
                new Lab("berkeley-lab", "master kmc mit", 1, 12_000),
                new Lab("ring-process-five-starts", "p1 p5 p6 p8", 900, 1200),
                new Lab("bully-leader-crash", "p1 p3 p6 p7", 1, 40_000),
                new Lab("chord-lab --nodes 6", "n1 n2 n6", 16_000, 100_000),
                new Lab("bitcoin-lab", "peer client", 1, 450),
                new Lab("gossip-lab --nodes 5", "seed1 peer1 peer3 peer5", 14_000, 100_000),
                new Lab(
                        "torrent-server-against-peers --nodes peer=2 --nodes client=2",
                        "server seed peer1 client2",
                        1,
                        25_000));
    }

    @ParameterizedTest
    @MethodSource("allLabs")
    @Tag("proof")
    void showsEveryAddedFault(Lab lab) {
        ask(lab, Sample.BEFORE_RELEASE.of(12));
    }

    private void ask(Lab lab, int questions) {
        Random random = new Random(lab.command.hashCode());
        for (int seed = 1; seed <= questions; seed++) {
            int count = seed == 1 ? FAULTS_OF_LONG_STORY : 1 + random.nextInt(4);
            List<Fault> faults =
                    Stream.generate(() -> draw(lab, random)).limit(count).toList();
            String options = faults.stream().map(Fault::option).collect(Collectors.joining(" "));
            String command = "run " + lab.command + " " + options + " --brief --seed " + seed;

            Shell.Said said = Shell.in(directory).with("COLUMNS", "600").run(command.split(" ", -1));

            String context = command + "\n" + said.err() + said.out();
            List<String> rows = said.out().lines().toList();
            assertEquals(
                    List.of(),
                    faults.stream()
                            .filter(fault -> rows.stream().noneMatch(fault::isShownIn))
                            .toList(),
                    context);
            assertTrue(rows.get(1).endsWith(options), context);
            assertFalse(
                    Pattern.compile("done-between|perhaps|as nodes")
                            .matcher(said.out())
                            .find(),
                    context);
        }
    }

    private static Fault draw(Lab lab, Random random) {
        List<String> nodes = Splitter.on(' ').splitToList(lab.nodes);
        return new Fault(
                random.nextBoolean(),
                nodes.get(random.nextInt(nodes.size())),
                random.nextInt(lab.fromMillis, lab.toMillis),
                random.nextBoolean() ? 0 : random.nextInt(1, lab.toMillis));
    }
}
