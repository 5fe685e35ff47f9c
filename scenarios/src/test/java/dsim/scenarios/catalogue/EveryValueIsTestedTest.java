package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.CaseFormat;
import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dsim.algorithm.Param;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each value of each enumerated parameter of a shipped algorithm has a test of the behaviour that its help promises. A
/// new value needs such a test, and a row here. The options of live commands and studies are not listed.
class EveryValueIsTestedTest {

    /// The algorithms, their parameter, its values, and the test. One row may serve algorithms that share the
    /// parameter's code.
    private static final String TESTS = """
            bully | initial-leader | none | BullyElectionTest#asksAllHigherNodesAtStartWithoutALeader
            bully | initial-leader | highest | BullyElectionTest#followsTheHighestNodeAtStartIfConfigured
            ring | initial-leader | none | RingElectionTest#electsAtStartWithoutALeader
            ring | initial-leader | highest | RingElectionTest#followsTheHighestNodeAtStartIfConfigured
            chang-roberts | initial-leader | none | ChangRobertsElectionTest#electsAtStartWithoutALeader
            chang-roberts | initial-leader | highest | ChangRobertsElectionTest#followsTheHighestNodeAtStartIfConfigured
            chang-roberts | probe-every | never | ParameterValuesTest#changRobertsNeverProbes
            bully ring chang-roberts | order | largest smallest | ParameterValuesTest#theOrderDecidesWhoWins
            bully ring chang-roberts gossip-seed gossip-peer chord | transport | datagram stream \
            | ParameterValuesTest#onlyDatagramsAreLostOrDuplicated
            uppercase-server uppercase-client | transport | udp tcp | ParameterValuesTest#onlyDatagramsAreLostOrDuplicated

            bully | bug | none no-repeat old-leader | KnownBugsTest#areFoundAndShrunk
            ring | bug | none no-skip | KnownBugsTest#areFoundAndShrunk
            gossip-peer | bug | none forgets-first | KnownBugsTest#areFoundAndShrunk
            cristian | bug | none late-answer | KnownBugsTest#areFoundAndShrunk
            raft | bug | none lost-vote stale-read | KnownBugsTest#areFoundAndShrunk
            chord | bug | none unchecked-pointer | KnownBugsTest#areFoundAndShrunk
            chord | bug | shared-value | ParameterValuesTest#keysWithOneIdentifierKeepTheirValuesOnlyWithoutTheBug

            gcd | lab | 1 2 both | GroupCodecTest#answersOnlyTheRequestsOfItsLab
            gcd | hosts | local any | GroupCodecTest#listsMembersOnOtherHostsOnlyIfConfigured
            gcd-bully | group-order | adopt | LiveBullyIT#adoptsTheOrderOfItsGroup
            gcd-bully | group-order | check | LiveBullyIT#isVacuousIfItsFixedOrderIsNotThatOfItsGroup
            gcd-bully | order | largest | GcdBullyTest#sendsElectionToHigherMembersOnly
            gcd-bully | order | smallest | GcdBullyTest#sendsElectionToLowerMembersWhereTheSmallestWins
            gcd gcd-member gcd-client gcd-bully gcd-nonsense | dialect | f19 f20 f22 f23 f24 f25 any \
            | PythonReadsTest#messagesOfAllTermsShapesAndProtocols
            gcd gcd-member gcd-client gcd-bully gcd-nonsense | asking | members wrapped triple identity addressed bare \
            | GroupCodecTest#sendsEachGivenShapeAsItWouldImitateIt
            gcd gcd-member gcd-client gcd-bully gcd-nonsense | answering | text members nothing identity wrapped \
            | GroupCodecTest#sendsEachGivenShapeAsItWouldImitateIt
            gcd gcd-member gcd-client gcd-bully gcd-nonsense | announcing | members identity leader wrapped triple addressed bare \
            | GroupCodecTest#sendsEachGivenShapeAsItWouldImitateIt

            gossip-peer gossip-lab-peer | attach | top-half | HalfGraphTest#resultsIfNewcomersCountThemselves
            gossip-peer gossip-lab-peer | attach | top-half-exclusive | HalfGraphTest#resultsIfNewcomersDoNotCountThemselves
            gossip-peer gossip-lab-peer | attach | uniform | DegreeLawsTest#holdForUniformAttachment
            gossip-peer gossip-lab-peer | attach | preferential | DegreeLawsTest#holdForPreferentialAttachment
            gossip-peer gossip-lab-peer | attach | capped-random | DegreeLawsTest#limitTheDegreesOfCappedAttachment
            gossip-peer gossip-lab-peer | attach | everybody | GossipPeerTest#splitsLongReportsIntoDatagrams
            gossip-peer gossip-lab-peer | generation | send-then-sleep sleep-then-send | TrafficTest#isTenMessagesPerPeerFiveSecondsApart
            gossip-peer | spread | flood | TrafficTest#isOneCopyLessForEachPeerReachedByAFlood
            gossip-peer | spread | flood-back | TrafficTest#isTwoCopiesPerLinkIfFloodsReturnToTheSender
            gossip-peer | spread | fanout | EpidemicsTest#reachTheFixedPointWithAFanout
            gossip-peer | spread | push | EpidemicsTest#needLogarithmicallyManyRoundsOfPush
            gossip-lab-seed gossip-lab-peer | dialect | handout degrees ping json framed-json | ManualExamplesTest#areMessagesOfTheirDialect

            arbitrage | exchange | none | ArbitrageDetectorTest#subscribesWithItsOwnAddress
            arbitrage | exchange | kraken | ExchangeIT#showsTheNearestMiss
            arbitrage | exchange | binance | ExchangeIT#hearsBinanceAndAnswersItsPing
            arbitrage | inverse | unless-quoted always never | QuoteBoardOracleTest#findsTheBestProfitableCycle
            arbitrage | search | incremental bellman-ford | QuoteBoardOracleTest#matchesTheOracleForAStreamOfQuotes
            arbitrage | clock | own | ArbitrageDetectorTest#findsNothingWithAClockThatIsFarAhead
            arbitrage | clock | feed | ArbitrageDetectorTest#canUseTheClockOfTheFeed
            arbitrage | layout | old new either | ParameterValuesTest#aDetectorReadsOnlyItsLayout
            pricefeed | layout | old new | FeedWireTest#writesTheBytesOfCapturedDatagrams
            pricefeed | cycle | 3 4 either | ParameterValuesTest#aFeedPlantsCyclesOfTheGivenLength

            bitcoin-client | network | main test3 test4 signet regtest | ParameterValuesTest#aBitcoinClientSendsTheMagicOfItsNetwork
            bitcoin-client | show | header-untouched merkle-fixed witness-fixed | SubmitBlockTest#observesThatATamperedSignedTransactionIsRejected
            bitcoin-client | show | mined | SubmitBlockTest#observesThatARedirectedCoinbaseIsAcceptedAfterMining
            bitcoin-client | show | original | SubmitBlockTest#observesThatTheOriginalIsAccepted
            bitcoin-peer | family | core knots btcd bcoin | SubmitBlockTest#observesThatATamperedSignedTransactionIsRejected
            bitcoin-peer | network | main | FetchBlockTest#fetchesABlockOfTheMainNetwork
            bitcoin-peer | network | regtest | FetchBlockTest#fetchesTheBlockFromEachImplementation
            bitcoin-peer | network | regtest-presegwit | SubmitBlockTest#observesTheReactionToAnOldBlock
            bitcoin-peer | network | regtest-extended | LiveBitcoinIT#answersAsTheSimulatedLabDoes

            time-server cristian | dialect | own text epoch ntp | ParameterValuesTest#aTimeServerAnswersInItsDialect
            cristian berkeley berkeley-master berkeley-slave | adjust | step slew none | ParameterValuesTest#aClockStepsSlewsOrStays
            cristian berkeley berkeley-slave | clock-from | scenario user sample \
            | ParameterValuesTest#theOriginOfAClockIsRecordedAndChangesNoEvent
            berkeley-master | average | correct master-left-out sign-reversed | CourseMasterTest#sendsTheAverageAndFollowsOnlyTheCorrectAverage
            berkeley-master berkeley-slave | dialect | report ask | ParameterValuesTest#berkeleysDialectDecidesWhoSendsFirst

            chord | begin | empty | ChordNodeJoinTest#foundsTheRingIfItIsTheFirstNode
            chord | begin | complete | ChordNodeInRingTest#beginsWithTheNeighboursAndFingersOfThePaper
            chord | lookups | iterative recursive | ParameterValuesTest#aLookupReturnsToItsOriginOrIsPassedOn
            chord | refresh | in-turn | ParameterValuesTest#repairsTakeTheFingersInTurn
            chord | refresh | random | ParameterValuesTest#repairsDrawEachFingerEquallyOften
            chord | rules | original corrected | ParameterValuesTest#onlyTheOriginalRulesLoseTheRing
            chord | rules | classroom | RingTest#updatesAllFingerTablesWhenANodeJoinsInTheClassroom
            chord | identifiers | address | ChordNodeWithVirtualMembersTest#hashesItsAddressAndTheNumberOfEachFurtherMember
            chord | identifiers | random | ChordNodeChurnTest#drawsEachNewIdentifierIfIdentifiersAreRandom
            chord chord-store chord-query | dialect | dsim | ParameterValuesTest#clientsStoreAndQueryInDsimsFormat
            chord chord-store chord-query | dialect | f24 | ParameterValuesTest#ringAndClientsSendPicklesInTheCoursesFormat
            chord-store chord-query | transport | datagram stream | ParameterValuesTest#clientsStoreAndQueryInDsimsFormat

            torrent-peer torrent-client | selection | rarest | DownloadTest#takesRarerPiecesFirstAndForgetsPeersThatHaveLeft
            torrent-peer torrent-client | selection | random in-order | DownloadTest#ignoresRarityUnlessItTakesTheRarest
            torrent-peer torrent-client | have-to | all lacking | SwarmPeerTest#tellsAPeerOfAPieceThatItHasOnlyIfConfigured
            """;

    private static final Pattern METHOD = Pattern.compile("void (\\w+)\\(");

    private record Row(List<String> algorithms, String parameter, List<String> values, String type, String method) {

        static Row of(String line) {
            List<String> cells = Splitter.on('|').trimResults().splitToList(line);
            List<String> test = Splitter.on('#').splitToList(cells.get(3));
            Splitter words = Splitter.on(' ');
            return new Row(
                    words.splitToList(cells.get(0)),
                    cells.get(1),
                    words.splitToList(cells.get(2)),
                    test.get(0),
                    test.get(1));
        }
    }

    private static List<Row> rows() {
        return TESTS.lines().filter(line -> !line.isEmpty()).map(Row::of).toList();
    }

    @Test
    void noValueIsForgotten() {
        Set<String> shipped = new TreeSet<>();
        ChangedScenario.REGISTRY.algorithms().forEach(each -> addValues(each.name(), each.config(), shipped));
        Set<String> listed = new TreeSet<>();
        for (Row row : rows()) {
            Lists.cartesianProduct(row.algorithms(), List.of(row.parameter()), row.values())
                    .forEach(parts -> listed.add(String.join(" ", parts)));
        }

        assertEquals(Set.of(), Sets.difference(shipped, listed), "values without a test");
        assertEquals(Set.of(), Sets.difference(listed, shipped), "values that do not exist");
    }

    private static void addValues(String algorithm, Class<?> config, Set<String> values) {
        for (RecordComponent component : config.getRecordComponents()) {
            Class<?> type = elementOf(component.getGenericType());
            if (type.isRecord()) {
                addValues(algorithm, type, values);
            } else if (type.isEnum() && component.isAnnotationPresent(Param.class)) {
                String parameter = CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, component.getName());
                for (Object value : type.getEnumConstants()) {
                    values.add(algorithm + " " + parameter + " " + word(value.toString()));
                }
                String absent = component.getAnnotation(Param.class).absent();
                if (component.getType() == Optional.class && !absent.isEmpty()) {
                    values.add(algorithm + " " + parameter + " " + absent);
                }
            }
        }
    }

    /// The type itself, or the type of the values in an optional, a list or a map.
    private static Class<?> elementOf(Type type) {
        return type instanceof ParameterizedType generic
                ? elementOf(List.of(generic.getActualTypeArguments()).getLast())
                : (Class<?>) type;
    }

    private static String word(String text) {
        return text.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Test
    void theListedTestsExist() throws IOException {
        Set<String> classes = Set.copyOf(Lists.transform(rows(), row -> row.type() + ".java"));
        Set<String> missing = new TreeSet<>(Lists.transform(rows(), row -> row.type() + ".java#" + row.method()));

        for (String module : List.of("algorithms", "scenarios")) {
            try (Stream<Path> paths = Files.walk(Path.of("..", module, "src/test/java"))) {
                for (Path file : paths.filter(
                                path -> classes.contains(path.getFileName().toString()))
                        .toList()) {
                    METHOD.matcher(Files.readString(file))
                            .results()
                            .forEach(method -> missing.remove(file.getFileName() + "#" + method.group(1)));
                }
            }
        }

        assertEquals(Set.of(), missing);
    }
}
