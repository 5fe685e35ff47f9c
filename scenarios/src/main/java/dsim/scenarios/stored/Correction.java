package dsim.scenarios.stored;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.algorithm.Revision;
import dsim.codec.Transport;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.network.TcpModel;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Language;
import dsim.sim.Encoding;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A revision that concerns the runs of a scenario.
 *
 * @param owner the name of an algorithm, or {@code dsim} for what all algorithms share
 */
public record Correction(String owner, Revision revision) {

    private static final String DSIM = "dsim";

    private static final Revision TCP = new Revision(4, "TCP takes as long as on Linux", ImmutableSet.of());

    private static final Revision TCP_TIMEOUT =
            new Revision(7, "connections of actors give up as late as on Linux", ImmutableSet.of());

    private static final Revision JAVA_HASHES =
            new Revision(8, "objects of Java programs may have other identity hashes", ImmutableSet.of());

    private static final Revision QUIET_CALM =
            new Revision(11, "a calm without events is judged too", ImmutableSet.of("eventually"));

    private static final Revision LAGGING_FOLLOWERS = new Revision(
            12,
            "a follower that lags behind does not give its leader's id to another node",
            ImmutableSet.of("leader-agreed"));

    private static final Revision MOVED_DEADLINES = new Revision(
            13, "a deadline that random faults have moved keeps its length", ImmutableSet.of("eventually"));

    private static final Revision AMBIGUOUS_LEADER = new Revision(
            14, "agreement on an id that may belong to a lost leader is vacuous", ImmutableSet.of("leader-agreed"));

    private static final Revision EXCUSES = new Revision(
            16,
            "a fault among bystanders, or a fault that was ended early, excuses no missed deadline",
            ImmutableSet.of("eventually"));

    private static final Revision NUMBERED_LEADERS = new Revision(
            17,
            "an id may be the number of its node, or belong to a dead node that never led",
            ImmutableSet.of("leader-agreed"));

    private static final Revision OWN_CODECS = new Revision(
            18, "the end of a connection does not disturb the decoding of the next one", ImmutableSet.of());

    /** The revisions of the hosts and of the metrics and checks of every run, numbered from 2. */
    private static final ImmutableList<Revision> OF_DSIM = ImmutableList.of(
            new Revision(
                    2,
                    "messages that are lost with a connection count as dropped, refused client requests do not",
                    ImmutableSet.of("messages.dropped", "dropped.by-reason")),
            new Revision(
                    3,
                    "unanswered operations that no read has seen do not leave a history undecided",
                    ImmutableSet.of("linearizable")),
            TCP,
            new Revision(
                    5,
                    "a check that had nothing to compare, or cannot decide, makes its run vacuous",
                    ImmutableSet.of("linearizable", "agreement", "same-order", "mutual-exclusion")),
            new Revision(
                    6,
                    "a check that judged nothing, or left out a running node, is vacuous",
                    ImmutableSet.of(Results.CHECKS)),
            TCP_TIMEOUT,
            JAVA_HASHES,
            new Revision(
                    9,
                    "a check passes exactly if it could have failed, and a planned fault may be idle beside random ones",
                    ImmutableSet.of(Results.CHECKS)),
            new Revision(
                    10,
                    "checks use evidence that they used to drop, and more histories are decided",
                    ImmutableSet.of("linearizable", "exactly-once", "same-order", "same-state", "agreement", "unique")),
            QUIET_CALM,
            LAGGING_FOLLOWERS,
            MOVED_DEADLINES,
            AMBIGUOUS_LEADER,
            new Revision(15, "if nothing more can happen, an open deadline is missed", ImmutableSet.of("eventually")),
            EXCUSES,
            NUMBERED_LEADERS,
            OWN_CODECS);

    /** The current revision numbers of everything that a scenario runs, by owner. */
    public static ImmutableMap<String, Integer> revisions(Scenario scenario) {
        return ImmutableMap.copyOf(Maps.transformValues(byOwner(scenario), all -> Revision.FIRST + all.size()));
    }

    /**
     * The corrections that were made after a run was stored.
     *
     * @param stored the {@link #revisions} at that time; a missing owner had no corrections
     */
    public static ImmutableList<Correction> since(Map<String, Integer> stored, Scenario scenario) {
        return byOwner(scenario).entrySet().stream()
                .flatMap(owner -> owner.getValue().stream().map(revision -> new Correction(owner.getKey(), revision)))
                .filter(each -> each.revision.number() > stored.getOrDefault(each.owner, Revision.FIRST))
                .filter(each -> !each.revision.equals(TCP) || usesReno(scenario))
                .filter(each -> !each.revision.equals(TCP_TIMEOUT) || hadOtherTimeout(scenario))
                .filter(each -> !each.revision.equals(JAVA_HASHES) || hasJava(scenario))
                .filter(each -> !each.revision.equals(QUIET_CALM) || mayHaveQuietCalm(scenario))
                .filter(each -> !each.revision.equals(LAGGING_FOLLOWERS) || scenario.hasPrograms())
                .filter(each -> !each.revision.equals(MOVED_DEADLINES) || movesDeadlines(scenario))
                .filter(each -> !each.revision.equals(AMBIGUOUS_LEADER) || scenario.hasPrograms())
                .filter(each -> !each.revision.equals(NUMBERED_LEADERS) || scenario.hasPrograms())
                .filter(each -> !each.revision.equals(OWN_CODECS) || encodes(scenario, Transport.Kind.STREAM))
                .filter(each -> !each.revision.equals(EXCUSES)
                        || movesDeadlines(scenario)
                        || FaultPeriod.mayEndEarly(scenario.faults()))
                .collect(ImmutableList.toImmutableList());
    }

    private static boolean usesReno(Scenario scenario) {
        return scenario.network().tcp() == TcpModel.RENO && (scenario.hasPrograms() || hasStreams(scenario));
    }

    private static boolean hadOtherTimeout(Scenario scenario) {
        return scenario.network().tcpTimeout().isEmpty() && !scenario.hasPrograms() && hasStreams(scenario);
    }

    /** A cut that was healed early ends without an event. */
    private static boolean mayHaveQuietCalm(Scenario scenario) {
        return scenario.stop().at().isEmpty()
                || scenario.faults().entries().stream()
                        .anyMatch(entry -> entry.fault().kind() == FaultKind.HEAL);
    }

    private static boolean movesDeadlines(Scenario scenario) {
        return scenario.withDrawnFaults().faults().entries().stream().anyMatch(FaultSchedule.Entry::isRandom);
    }

    /** Whether actors may exchange messages of this kind as bytes. */
    private static boolean encodes(Scenario scenario, Transport.Kind kind) {
        Set<Transport<?>> transports = Sets.newIdentityHashSet();
        actorTransports(scenario).filter(transport -> transport.kind() == kind).forEach(transports::add);
        return transports.size() > (scenario.network().bytes() == Encoding.ALWAYS ? 0 : 1);
    }

    private static Stream<Transport<?>> actorTransports(Scenario scenario) {
        return scenario.groups().stream()
                .filter(group -> !group.runsPrograms())
                .map(group -> group.program().transport());
    }

    private static boolean hasJava(Scenario scenario) {
        return scenario.groups().stream().anyMatch(group -> group.runs().equals(Language.JAVA.key()));
    }

    private static boolean hasStreams(Scenario scenario) {
        return scenario.groups().stream()
                .anyMatch(group -> group.program().transport().kind() == Transport.Kind.STREAM);
    }

    private static ImmutableMap<String, ImmutableList<Revision>> byOwner(Scenario scenario) {
        ImmutableMap.Builder<String, ImmutableList<Revision>> owners = ImmutableMap.builder();
        owners.put(DSIM, OF_DSIM);
        for (Group group : scenario.groups()) {
            // the revisions of the algorithm that describes programs are those of Python
            boolean hasRevisions = group.runs().equals(group.algorithm().name());
            owners.put(group.runs(), hasRevisions ? group.algorithm().revisions() : ImmutableList.of());
        }
        return owners.buildKeepingLast();
    }

    /** Whether this correction may change a value although all events are the same. */
    public boolean explains(Results.Key value) {
        return revision.results().stream().anyMatch(value::concerns);
    }

    /** The correction in words, such as {@code cristian, revision 2: answers to an earlier request are ignored}. */
    @Override
    public String toString() {
        return owner + ", revision " + revision.number() + ": " + revision.correction();
    }
}
