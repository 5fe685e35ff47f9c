package dsim.scenarios.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Without an added fault or loss, a lab passes with small, usual and large values of its inputs, and with pairs of
/// them. The only exceptions are a refusal, and the [#EXCUSES]. To try more pairs, pass `-Dpairs=100`.
class HealthyLabsLawTest {

    private static final int PAIRS = Integer.getInteger("pairs", 4);
    private static final int REFUSED = 2;
    private static final int VACUOUS = 5;

    private static final String LATENCY = "--latency 0ms 1ms 100ms 300ms 1s 5ms..1s";
    private static final String ELECTION = """
            --nodes 2 3 6 30 100
            --ids 2,1 3,32,5,2,1 0,1,2,3,4,5,6,7 7,6,5,4,3,2,1
            --starter 1 2 2,5
            --order smallest largest
            """;

    /// The values of each lab, with one line for each input.
    private static final ImmutableMap<String, String> VALUES = ImmutableMap.<String, String>builder()
            .put("uppercase", """
                    --text a Grüße %s
                    --transport udp tcp
                    --answer-within 100ms 1s 30s 1h
                    --service-time 0ms 50ms 2s 10s
                    --nodes lucky=3 lucky=20
                    """.formatted("long".repeat(500)))
            .put("gcd", """
                    --nodes m=1 m=5 m=50
                    --answer-within 200ms 2s 30s 1h
                    --dialect f19 f24
                    """)
            .put("bully", """
                    --identity 1,1000000 40,1234567 365,9999999
                    --nodes 1 2 8 30
                    --order smallest largest
                    --answer-within 200ms 2s 3s 10s
                    """)
            .put("arbitrage", """
                    --script cycle.csv calm.csv late.csv
                    --fee 0% 0.1% 5%
                    --max-age 100ms 3s 1min
                    --nodes detector=3 detector=20
                    """)
            .put("chord", """
                    --nodes 1 2 3 32 64
                    --bits 3 6 16 160
                    --ids 1 0,1,3 1,8,14,21,32,38,42,48,51,56
                    --key mango 0 2,6,7
                    --starter n1 n3
                    --value ripe 0
                    --successors 1 3 8
                    """)
            .put("bitcoin", """
                    --su-id 1230000 1230001 4100200 1239999
                    --height 0 1 151 10000
                    --tx 0 2
                    --output 0 1
                    --show mined
                    """)
            .put("gossip", """
                    --nodes 2 3 4 21 40
                    --nodes seed=1 seed=2 seed=9
                    --messages 0 1 5 20
                    --gossip-every 500ms 2s 30s
                    --liveness-every 5s 11s 20s 60s
                    --misses 1 2 10
                    --attach preferential uniform capped-random
                    """)
            .put("cristian", """
                    --clock server=0:00 server=10:54:28 server=23:59:59
                    --clock phone=-7min phone=5ms phone=3h
                    --tries 1 3 20
                    --min-delay 0ms 5ms 20ms
                    --every 1s 5s 10min
                    --nodes phone=3 phone=20
                    """)
            .put("berkeley", """
                    --clock 3:00,3:25 3:00,3:25,2:50 23:59,0:03,0:01,23:50,0:00,0:20 mit=-7min master=3h
                    --every 1s 10s 10min
                    --nodes kmc=3 kmc=30
                    """)
            .put("bully-coordinator-collapses", ELECTION)
            .put("ring", ELECTION)
            .put("torrent", """
                    --size 1kB 4MiB 32MiB
                    --nodes peer=1 peer=5 peer=40
                    --nodes client=1 client=5 client=40
                    --piece 16KiB 512KiB 4MiB
                    --slots 1 2 10
                    --selection rarest random in-order
                    """)
            .buildOrThrow();

    /// The usual value of `answer-within`.
    private static final Map<String, String> TIMEOUTS = Map.of(
            "uppercase", "5s", "gcd", "1500ms", "bully", "2s", "ring", "500ms", "bully-coordinator-collapses", "1s");

    /// A run need not pass if its inputs have this cause, and its short answer matches the reason.
    private record Excuse(Predicate<Trial> cause, String reason) {}

    private static final List<Excuse> EXCUSES = List.of(
            new Excuse(Trial::hasTooShortTimeout, "stops waiting|no answer within"),
            new Excuse(Trial::hasTooLongLap, "coordinator-within"),
            new Excuse(Trial::hasNothingToJudge, "alone|at least two|no peer"),
            new Excuse(trial -> trial.exitCode == VACUOUS && trial.words.contains("--tx"), "there is no transaction"),
            new Excuse(Trial::hasExpiredQuotes, "too old"),
            new Excuse(Trial::hasUntrueLeastDelay, "Lower min-delay"),
            new Excuse(
                    trial -> trial.is("berkeley") && trial.delayMillis() >= 1000, "ignores how long a message travels"),
            new Excuse(
                    trial -> trial.is("bully-coordinator-collapses") && trial.words.contains("--starter"),
                    "starter \\w+ is down"),
            new Excuse(
                    trial -> trial.is("gossip"),
                    "the message (\\w+)#\\d+ has reached 0 of \\d+ peers, and \\1 has crashed"));

    private record Trial(List<String> words, int exitCode) {

        boolean is(String lab) {
            return words.getFirst().equals(lab);
        }

        String value(String option, String usual) {
            return words.contains(option) ? words.get(words.indexOf(option) + 1) : usual;
        }

        /// A time, or both ends of a range.
        LongSummaryStatistics millis(String option, String usual) {
            return Splitter.on("..")
                    .splitToStream(value(option, usual))
                    .mapToLong(time -> ValueTypes.DURATION.parse(time).toMillis())
                    .summaryStatistics();
        }

        long delayMillis() {
            return millis("--latency", "20ms").getMax();
        }

        /// An answer takes a round trip, another round trip to connect by TCP, and the server's time.
        boolean hasTooShortTimeout() {
            String usual = TIMEOUTS.get(words.getFirst());
            int delays = is("gcd") || is("bully") || words.contains("tcp") ? 4 : 2;
            long needed =
                    delays * delayMillis() + millis("--service-time", "0s").getMax();
            return usual != null && millis("--answer-within", usual).getMax() <= needed;
        }

        boolean hasTooLongLap() {
            return is("ring") && Integer.parseInt(value("--nodes", "8")) * delayMillis() >= 10_000;
        }

        boolean hasNothingToJudge() {
            boolean isAlone =
                    value("--nodes", "").equals("1") || value("--ids", "").matches("\\d+");
            return exitCode == VACUOUS && (isAlone || value("--messages", "").equals("0"));
        }

        boolean hasExpiredQuotes() {
            return exitCode == VACUOUS && millis("--max-age", "1500ms").getMax() <= delayMillis();
        }

        /// The least delay exceeds the typed or the shipped latency. A latency that dsim has chosen is no excuse.
        boolean hasUntrueLeastDelay() {
            return millis("--min-delay", "0s").getMax()
                    > millis("--latency", "5ms").getMin();
        }
    }

    private final Shell shell;

    HealthyLabsLawTest(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("cycle.csv"), "0,EUR,USD,1.10\n0,GBP,USD,1.25\n0,EUR,GBP,0.91\n");
        Files.writeString(directory.resolve("calm.csv"), "0,EUR,USD,1.2\n0,USD,JPY,100\n20,EUR,JPY,121\n");
        Files.writeString(
                directory.resolve("late.csv"), "0,EUR,USD,1.10\n90,EUR,USD,1.10\n90,GBP,USD,1.25\n90,EUR,GBP,0.91\n");
        shell = Shell.in(directory);
    }

    static Set<String> labs() {
        return VALUES.keySet();
    }

    @Test
    void hasValuesForEachInputThatAddsNoFault() {
        for (Lab lab : Labs.ALL) {
            assertThat(lab.inputs())
                    .map(Input::option)
                    .filteredOn(option -> !List.of("--crash", "--loss").contains(option))
                    .allMatch(option -> (VALUES.get(lab.name()) + LATENCY).contains(option + " "), lab.name());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gcd --answer-within 10s",
                "uppercase --service-time 12s --answer-within 20s",
                "uppercase --service-time 12s",
                "cristian --clock server=10:54:28 --every 5s",
                "cristian --clock server=10:54:28 --min-delay 5ms",
                "berkeley --latency 2s",
                "bitcoin --height 1 --tx 2",
                "gossip --messages 0 --nodes 4",
                "ring --nodes 100 --latency 150ms"
            })
    void holdsForASample(String arguments) {
        assertLaw(arguments);
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(method = @MethodSource("labs"))
    void holdsForEachValueAndForRandomPairs(String lab) {
        List<String> singles = new ArrayList<>();
        List<String> pairs = new ArrayList<>();
        for (String line : Splitter.on('\n').split(VALUES.get(lab) + LATENCY)) {
            List<String> words = Splitter.on(' ').splitToList(line);
            List<String> uses = words.stream()
                    .skip(1)
                    .map(value -> " " + words.getFirst() + " " + value)
                    .toList();
            singles.forEach(earlier -> uses.forEach(use -> pairs.add(earlier + use)));
            singles.addAll(uses);
        }
        Collections.shuffle(pairs, new Random(1));
        List<String> trials = new ArrayList<>(singles);
        pairs.stream().limit(PAIRS).forEach(trials::add);

        assertThat(trials).allSatisfy(options -> assertLaw(lab + options));
    }

    private void assertLaw(String arguments) {
        Shell.Said said = shell.run(("run " + arguments + economy(arguments) + " --brief").split(" "));
        Trial trial = new Trial(Splitter.on(' ').splitToList(arguments), said.exitCode());
        String answer = said.out().replaceAll("\\s+", " ");
        boolean isExcused = EXCUSES.stream()
                .anyMatch(excuse -> excuse.cause.test(trial)
                        && Pattern.compile(excuse.reason).matcher(answer).find());

        assertThat(said.exitCode() == 0 || said.exitCode() == REFUSED || isExcused)
                .as("%s: %s", arguments, said)
                .isTrue();
    }

    /// Further options that save most of the processor time.
    private static String economy(String arguments) {
        if (arguments.startsWith("torrent") && !arguments.contains("--size")) {
            return " --size 2MiB";
        } else if (arguments.startsWith("bitcoin") && !arguments.matches(".*--(height|su-id).*")) {
            return " --height 151";
        }
        return arguments.startsWith("ring") ? " --set stop.max-events=20000" : "";
    }
}
