package dsim.algorithms.gossip.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.gossip.history.Deaths;
import dsim.algorithms.gossip.history.SeedEntries;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.lab.LabObservation;
import dsim.algorithms.gossip.protocol.lab.LabPeer;
import dsim.algorithms.gossip.report.DeathReports;
import dsim.algorithms.gossip.report.GossipAnswer;
import dsim.algorithms.gossip.report.PeerSleep;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reports the neighbours of `live gossip-peer`. The run fails if no peer joins.
public final class LivePeers implements AdvisingObserver {

    private static final int NAMES_MAX = 5;

    /// A little more than the 13 s between the liveness requests of the lab.
    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(15);

    private static final String OVERLAPPING_JOINS =
            "Some peers joined at the same time, so the degrees can differ from run to run. To let them join one by one, raise --join-every.";

    private final SetMultimap<String, String> neighbours = LinkedHashMultimap.create();
    private final Set<String> joined = new LinkedHashSet<>();
    private final LabPeer.Config config;
    private final Set<Address> known = new LinkedHashSet<>();
    private final Deaths deaths;
    private final PeerSleep sleep;
    private final Set<Address> unreachableSeeds = new HashSet<>();
    private int started;
    private boolean haveJoinsOverlapped;
    private long received;
    private long copies;

    public LivePeers(LabPeer.Config config) {
        this.config = config;
        this.deaths = new Deaths(_ -> config.detection().misses());
        this.sleep = new PeerSleep(config.detection());
    }

    public record Options(
            @Param(value = "number of peers", byDefault = "1", min = "1", max = "1000")
            int count,

            @Param(value = "time between the starts of two peers", byDefault = "100ms", max = "1h")
            Duration joinEvery) {

        public String scenario() {
            return count == 1
                    ? "nodes: {peer: {run: gossip-lab-peer}}"
                    : "nodes: {peer: {run: gossip-lab-peer, count: " + count + ", start: {every: " + joinEvery.toNanos()
                            + "ns}}}";
        }
    }

    @Override
    public void on(TraceEvent event) {
        deaths.on(event);
        sleep.on(event);
        String peer = event.node().host();
        if (event.kind() == TraceEvent.Kind.START) {
            haveJoinsOverlapped |= started > joined.size();
            started++;
        } else if (event.subject() instanceof Joined) {
            joined.add(peer);
        } else if (event.subject() instanceof GossipObservation.NeighboursAdded added) {
            added.neighbours().forEach(neighbour -> known.add(neighbour.address()));
            added.neighbours().forEach(neighbour -> neighbours.put(peer, neighbour.name()));
        } else if (event.subject() instanceof GossipObservation.DeclaredDead report) {
            neighbours.remove(peer, report.neighbour().name());
        } else if (event.subject() instanceof LabObservation.ListReceived list) {
            unreachableSeeds.remove(list.seed());
            known.addAll(list.peers());
        } else if (event.subject() instanceof LabObservation.SeedUnreachable none) {
            unreachableSeeds.add(none.seed());
        } else if (event.subject() instanceof LabObservation.GossipReceived) {
            received++;
        } else if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof LabMessage.Gossip) {
            copies++;
        }
    }

    /// A neighbour connects for its next liveness request at the latest, unless its dialect keeps connections open.
    @Override
    public Optional<Peers> peers() {
        return Optional.of(new Peers(
                ImmutableSet.copyOf(known),
                config.dialect().has(Dialect.Habit.KEEPS_CONNECTIONS)
                        ? Optional.empty()
                        : Optional.of(CONNECT_WITHIN)));
    }

    @Override
    public ImmutableList<String> warnings() {
        return sleep.text().map(warning -> ImmutableList.of(warning + ".")).orElse(ImmutableList.of());
    }

    @Override
    public ImmutableList<String> remedy() {
        return config.bootstrap().seeds().stream()
                .filter(unreachableSeeds::contains)
                .findFirst()
                .map(seed -> ImmutableList.of("live", "gossip-seed", "--listen", seed.toString()))
                .orElse(ImmutableList.of());
    }

    @Override
    public Optional<String> failure() {
        return joined.isEmpty() ? Optional.of("too few seeds answered with a list of peers") : Optional.empty();
    }

    @Override
    public ImmutableList<Section> sections() {
        if (joined.isEmpty()) {
            return ImmutableList.of();
        }
        String messages = "This run has received " + Numbers.counted(received, "new gossip message") + ".";
        return ImmutableList.of(Answer.in(List.of(
                Answer.of(messages, GossipAnswer.duplicates(received, copies - received)),
                new DeathReports(deaths, new SeedEntries()).answer(),
                joined.size() == 1 ? Answer.of(neighboursOf(joined.iterator().next())) : degrees())));
    }

    private String neighboursOf(String peer) {
        Set<String> names = neighbours.get(peer);
        return "At the end, " + peer + (sleep.text().isPresent() ? " still counts on " : " has ")
                + Numbers.counted(names.size(), "neighbour") + listed(names);
    }

    private static String listed(Set<String> names) {
        return (names.isEmpty() ? "" : ": ")
                + String.join(", ", Iterables.limit(names, NAMES_MAX))
                + (names.size() > NAMES_MAX ? " and others." : ".");
    }

    private Answer degrees() {
        return Answer.in(List.of(
                Answer.of("This run's part of the overlay has " + joined.size() + " peers."),
                GossipAnswer.ofDegrees(joined.stream()
                        .mapToInt(peer -> neighbours.get(peer).size())
                        .toArray()),
                Answer.of(haveJoinsOverlapped ? OVERLAPPING_JOINS : "")));
    }
}
