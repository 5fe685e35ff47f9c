package dsim.algorithms.gossip.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithm.Deployment.ClientAction;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithms.gossip.history.Classroom;
import dsim.algorithms.gossip.protocol.Attachment.Rule;
import dsim.algorithms.gossip.protocol.Dissemination.Strategy;
import dsim.algorithms.gossip.protocol.GossipMessage;
import dsim.algorithms.gossip.protocol.SeedConfig;
import dsim.codec.Transport;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.network.Bandwidth;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Loss;
import dsim.random.Seed;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements appear only where their conditions are met. The numbers are those of {@code EpidemicsTest}. */
class GossipTheoryTest {

    private static final ImmutableList<Address> PEERS = IntStream.rangeClosed(1, 100)
            .mapToObj(i -> Address.of("p" + i, 1))
            .collect(ImmutableList.toImmutableList());
    private static final Target ALL = new Target.Nodes(PEERS);

    private static ImmutableList<String> theory(Rule rule, Strategy spread, double loss, boolean isCut, int listLimit) {
        Classroom classroom = new Classroom(Seed.of(1), 3, 1)
                .with(Classroom.attachment(rule))
                .with(Classroom.dissemination(spread, 3));
        Fault.Lose cut = new Fault.Lose(ALL, ALL, true, 0.5);
        return GossipTheory.of(
                new Deployment<>(
                        ImmutableList.of(new NodeGroup<>(
                                "p", classroom.config(), PEERS, true, Bandwidth.unlimited(), Bandwidth.unlimited())),
                        ImmutableList.of(
                                new ClientAction(Duration.ofMinutes(1), new GossipMessage.Say(), PEERS.subList(0, 1))),
                        new FaultSchedule(
                                isCut
                                        ? ImmutableList.of(new FaultSchedule.Entry(
                                                Duration.ZERO, Optional.of(Duration.ofDays(1)), cut, false, "loss"))
                                        : ImmutableList.of()),
                        ImmutableList.of(
                                Link.of(Latency.constant(Duration.ofMillis(1))).withLoss(Loss.independent(loss))),
                        ImmutableList.of(new SeedConfig(
                                Optional.of(listLimit).filter(limit -> limit > 0),
                                Duration.ofSeconds(5),
                                Transport.Kind.DATAGRAM))),
                ImmutableSet.of());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "TOP_HALF | FLOOD | 0 | false | 0 | with 2,500 links: the half graph",
                "TOP_HALF | FLOOD | 0 | false | 10 | ",
                "TOP_HALF | FLOOD | 0.1 | false | 0 | ",
                "PREFERENTIAL | FLOOD | 0 | false | 0 | alpha = 3 + a/m = 3.000",
                "PREFERENTIAL | FLOOD | 0 | false | 10 | ",
                "UNIFORM | FLOOD | 0 | false | 10 | with 197 links and exponential degrees",
                "UNIFORM | FLOOD | 0 | false | 0 | a message costs 2E − (N − 1) copies",
                "EVERYBODY | FANOUT | 0 | false | 0 | spreads with probability 1.000, and then reaches x = 1 − e^(−cx) = 0.9405",
                "EVERYBODY | FANOUT | 0.5 | false | 0 | spreads with probability 0.764, and then reaches x = 1 − e^(−cx) = 0.5828",
                "EVERYBODY | FANOUT | 0 | true | 0 | ",
                "EVERYBODY | PUSH | 0 | false | 0 | = 11.2 + O(1) rounds",
                "EVERYBODY | PUSH | 0.5 | false | 0 | ",
                "UNIFORM | PUSH | 0 | false | 0 | exponential degrees",
            })
    void statesOnlyValidPredictions(
            Rule rule, Strategy spread, double loss, boolean isCut, int listLimit, String statement) {
        ImmutableList<String> theory = theory(rule, spread, loss, isCut, listLimit);

        boolean isStated = statement != null && theory.stream().anyMatch(each -> each.contains(statement));
        assertEquals(statement != null, isStated, theory.toString());
        if (statement == null) {
            assertEquals(
                    ImmutableList.of(),
                    theory.stream()
                            .filter(each -> each.contains("overlay") || each.contains("reaches"))
                            .collect(ImmutableList.toImmutableList()));
        }
    }
}
