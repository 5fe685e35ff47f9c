package dsim.algorithms.election.history;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithm.Aggregate;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ElectionObservation.Withdrew;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.document.Numbers;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The elections of a run, as [LeaderlessPeriods] separates them. An election includes all messages until the next
/// election begins, because its last messages are sent when all nodes agree already.
public final class ElectionHistory implements TraceSink {
    private static final int STATEMENTS_MAX = 5;

    private static final Aggregate<ElectionHistory> OF_RUN = new Aggregate<>(ElectionHistory::new);

    private final Leadership leadership;
    private final LeaderlessPeriods periods;
    private final Occasions occasions = new Occasions();
    private final Map<Class<?>, String> counted = new HashMap<>();
    private final List<ObservedElection> elections = new ArrayList<>();
    private final Map<Address, ProcessId> members = new LinkedHashMap<>();
    private final Set<String> hosts = new HashSet<>();

    /// The receivers and types of the counted messages that were sent and have not arrived. Live, a sender has no known
    /// host.
    private final Multiset<List<Object>> underWay = HashMultiset.create();

    private final Set<Address> dead = new HashSet<>();
    private final Set<Address> paused = new HashSet<>();
    private IdOrder order = IdOrder.LARGEST;

    /// Whether the running handler reacts to a counted message.
    private boolean isReaction;

    /// Whether that message came from a member of another program.
    private boolean isForStranger;

    /// The answers to such messages since all last agreed. They belong to the next election.
    private final List<String> earlyAnswers = new ArrayList<>();

    /// Whether a node has failed, joined or resumed since the last election began.
    private boolean hasGroupChanged;

    /// The closed form for an election: where it applies, such as `all n = 7 nodes alive: 2n`, and its value.
    public record Prediction(String formula, ElectionCost cost) {}

    private ElectionHistory(SharedAggregates run) {
        leadership = run.of(Leadership.OF_RUN);
        periods = run.of(LeaderlessPeriods.OF_RUN);
    }

    /// The shared history of a run that has not started. A scenario can run only one election algorithm.
    ///
    /// @param counted the messages of an election, each with the word under which it is counted
    public static ElectionHistory of(SharedAggregates run, ImmutableMap<Class<?>, String> counted) {
        ElectionHistory history = run.of(OF_RUN);
        history.counted.putAll(counted);
        return history;
    }

    public ImmutableList<ObservedElection> elections() {
        return ImmutableList.copyOf(elections);
    }

    /// Why the nodes do not agree at present, if the timeline of leaders does not show it.
    public Optional<String> disagreement() {
        return leadership.disagreement();
    }

    /// A statement for each of the first undisturbed elections among n nodes that has a prediction.
    public ImmutableList<String> statements(int n, Function<ObservedElection, Optional<Prediction>> theory) {
        return elections.stream()
                .filter(election -> election.isUndisturbed() && election.members.size() == n)
                .flatMap(election -> theory.apply(election).map(prediction -> statement(election, prediction)).stream())
                .limit(STATEMENTS_MAX)
                .collect(ImmutableList.toImmutableList());
    }

    private String statement(ObservedElection election, Prediction prediction) {
        return elections.size() == 1
                ? prediction.formula() + " = " + prediction.cost()
                : "election " + (elections.indexOf(election) + 1) + " at "
                        + Numbers.grouped(Numbers.inSeconds(election.atNanos), 3)
                        + " s, " + prediction.formula() + " = "
                        + ElectionCost.text(prediction.cost().total().all()) + " messages";
    }

    @Override
    public void on(TraceEvent event) {
        occasions.on(event);
        switch (event.kind()) {
            case DELIVER -> {
                isReaction = counted.containsKey(event.subject().getClass());
                isForStranger = isReaction
                        && !underWay.remove(
                                List.of(event.node(), event.subject().getClass()))
                        && !hosts.contains(event.peer().host());
            }
            case START -> {
                hosts.add(event.node().host());
                isReaction = false;
            }
            case TIMER, ACTION, DISCONNECT -> isReaction = false;
            case CRASH, PAUSE, RESUME -> onFault(event);
            case OBSERVATION -> onObservation(event);
            default -> {}
        }
        last().ifPresent(election -> follow(election, event));
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        on(drop);
    }

    @Override
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        occasions.onPartsOfFault(parts);
    }

    @Override
    public void onEndOfRun(long endNanos) {
        last().ifPresent(election -> election.untilNanos = endNanos);
    }

    private Optional<ObservedElection> last() {
        return Optional.ofNullable(Iterables.getLast(elections, null));
    }

    private void onFault(TraceEvent event) {
        if (members.containsKey(event.node())) {
            last().filter(election -> election.isFalseAlarmAbout(event.node()))
                    .ifPresent(election -> occasions.failureOf(event.node()).ifPresent(election::addOccasion));
            hasGroupChanged = true;
            paused.remove(event.node());
            if (event.kind() == Kind.PAUSE) {
                paused.add(event.node());
            } else if (event.kind() != Kind.RESUME) {
                dead.add(event.node());
            }
        }
    }

    private void onObservation(TraceEvent event) {
        if (!(event.subject() instanceof ElectionObservation observation)) {
            return;
        }
        switch (observation) {
            case Joined joined -> onJoined(event, joined);
            case Withdrew _ -> onFault(event);
            case LeaderLost lost -> begin(event, "misses leader " + leadership.nameOf(lost.leader()));
            case ElectionStarted _ -> onElectionStarted(event);
            case ElectionRestarted _ -> last().ifPresent(election -> election.isDisturbed = true);
            case BecameLeader _ -> last().ifPresent(election -> election.winners.add(event.node()));
            case AcceptedLeader _ -> {} // the leadership keeps track of followers
        }
    }

    private void onElectionStarted(TraceEvent event) {
        ObservedElection election = begin(event, "starts an election");
        election.holders.add(event.node());
        election.lastStartNanos = event.timeNanos();
        if (!isReaction) {
            election.starters.add(event.node());
        }
    }

    /// Nodes that start for the first time when an election begins take part from its begin.
    private void onJoined(TraceEvent event, Joined joined) {
        order = joined.order();
        dead.remove(event.node());
        boolean isNew = members.put(event.node(), joined.self()) == null;
        last().filter(election -> isNew && election.atNanos == event.timeNanos())
                .ifPresentOrElse(
                        election -> election.members.put(event.node(), joined.self()), () -> hasGroupChanged = true);
    }

    /// The election that an event belongs to.
    private ObservedElection begin(TraceEvent event, String reason) {
        Occasion occasion = occasions.explain(event, isReaction && isForStranger);
        Optional<ObservedElection> before = last();
        if (before.isPresent() && periods.elections() == elections.size()) {
            before.get().leader = Optional.empty();
            before.get().addOccasion(occasion);
            return before.get();
        }
        before.ifPresent(ended -> ended.untilNanos = event.timeNanos());
        ObservedElection election = new ObservedElection(event.timeNanos(), event.node(), reason, occasion);
        election.starters.add(event.node());
        election.beganAsReaction = isReaction;
        election.members.putAll(members);
        election.dead.addAll(dead);
        election.order = order;
        election.messages.addAll(earlyAnswers);
        earlyAnswers.clear();
        election.isDisturbed = !paused.isEmpty();
        hasGroupChanged = false;
        elections.add(election);
        return election;
    }

    private void follow(ObservedElection election, TraceEvent event) {
        switch (event.kind()) {
            case SEND -> onSend(election, event);
            case DELIVER -> onDelivery(election, event);
            case DUPLICATE -> election.isDisturbed |= election.inFlight.containsKey(event.message());
            case DROP -> onDrop(election, event);
            case DISCONNECT ->
                election.isDisturbed |= election.isUnderWay()
                        && event.subject() != DisconnectReason.CLOSED
                        && !dead.contains(event.peer());
            default -> {}
        }
        election.isDisturbed |= hasGroupChanged && election.isUnderWay();
        if (election.leader.isEmpty() && leadership.isAgreed()) {
            election.leader = Optional.of(leadership.holders().getFirst().host());
            election.agreedAtNanos = event.timeNanos();
        } else if (election.leader.isEmpty() && leadership.outsider().isPresent()) {
            election.leader = leadership.outsider().map(ProcessId::toString);
            election.agreedAtNanos = event.timeNanos();
            election.isDisturbed = true; // theory counts the messages of all members
        }
    }

    /// A node that has its first OK may close its connections without reading the others.
    private void onDrop(ObservedElection election, TraceEvent drop) {
        ObservedElection.Sent sent = election.inFlight.remove(drop.message());
        if (sent != null && !dead.contains(drop.peer())) {
            election.isDisturbed |= !sent.isOk() || !drop.reason().equals(DropReason.CLOSED.toString());
        }
    }

    private void onSend(ObservedElection election, TraceEvent event) {
        String kind = counted.get(event.subject().getClass());
        if (kind != null && members.containsKey(event.peer())) {
            underWay.add(List.of(event.peer(), event.subject().getClass()));
        }
        if (ElectionCost.OK.equals(kind) && isReaction && isForStranger && election.leader.isPresent()) {
            earlyAnswers.add(kind);
        } else if (kind != null) {
            election.messages.add(kind);
            election.hasLeaderSteppedDown |=
                    leadership.holders().isEmpty() && event.node().host().equals(election.occasion.node());
            election.lastSendNanos = event.timeNanos();
        }
        if ((kind != null || isReaction) && !election.isDisturbed) {
            election.inFlight.put(
                    event.message(), new ObservedElection.Sent(event.timeNanos(), ElectionCost.OK.equals(kind)));
        }
    }

    private void onDelivery(ObservedElection election, TraceEvent event) {
        ObservedElection.Sent sent = election.inFlight.remove(event.message());
        if (sent != null) {
            election.longestDelayNanos = Math.max(election.longestDelayNanos, event.timeNanos() - sent.atNanos());
        } else if (isReaction) {
            election.isDisturbed = true; // a message of an earlier election
        }
    }
}
