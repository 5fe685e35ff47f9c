package dsim.scenarios.measure.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.math.LongMath;
import dsim.actor.Address;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.election.history.UncountedMessages;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.check.Condition;
import dsim.check.RoleTracker;
import dsim.document.Numbers;
import dsim.network.DropReason;
import dsim.scenarios.measure.election.ElectionCount.Completion;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunStoppedException;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/// Counts the election of one run, from the leader's first crash until the election is over. If no leader crashes, the
/// count covers the whole run.
///
/// A moment is _quiet_ if all live nodes agree, and no election message is on its way. The election is over once it has
/// been quiet for the [patience][Electors#patience], or when a fault or a latecomer meets a quiet moment. Other faults
/// belong to the election. Among actors, a false alarm after a lost probe counts as such a fault. With programs, it
/// would look like a further wave of the election.
///
/// A feigned failure of an actor counts as a fault too. [ElectionTraffic] says how long a lost message is on its way.
final class ElectionCounter {
    private static final int MESSAGE_LIMIT_MIN = 5_000;

    /// Nodes that have sent no election message for so long have stopped electing.
    private static final Duration SILENCE = Duration.ofSeconds(30);

    /// A restart of the crashed leader before the election was over. It spoils the count.
    record Return(Address leader, Duration at) {}

    private final Electors electors;
    private final ImmutableSet<Address> nodes;
    private final boolean awaitsCrash;
    private final SharedAggregates shared;
    private final RoleTracker leaders;
    private final Condition agreed;
    private final CountingRule rule;
    private final Predicate<TraceEvent> isOfElection;
    private final UncountedMessages uncounted;

    private final Optional<Duration> writtenEnd;
    private final long patienceNanos;

    private final ElectionTraffic traffic = new ElectionTraffic();
    private final MulticastCopies copies = new MulticastCopies();
    private final Set<Address> started = new HashSet<>();
    private final Set<Address> live = new HashSet<>();
    private final Multiset<String> counted = LinkedHashMultiset.create();
    private final Multiset<String> others = LinkedHashMultiset.create();
    private final Multiset<String> excludedByName = LinkedHashMultiset.create();

    /// The other messages whose types are unknown. They count if they turn out to answer an ELECTION.
    private final Multiset<UncountedMessages.Unknown> unknown = LinkedHashMultiset.create();

    /// These messages join [#excludedByName] only if another counted message follows.
    private final Multiset<String> excludedSinceLastCounted = LinkedHashMultiset.create();

    private final Set<Address> crashedLeaders = new HashSet<>();
    private int leadersAtCrash;
    private int participants;
    private long beginNanos;
    private long lastSendNanos;
    private long nowNanos;
    private OptionalLong quietSinceNanos = OptionalLong.empty();
    private boolean hasRecognizedMessage;
    private int messagesSinceChange;

    /// Whether the next election message of a whole run belongs to a further election.
    private boolean hasNewOccasion;

    private boolean hasSeveralElections;
    private Optional<Double> secondsToAgree = Optional.empty();

    /// The count when a fault or a latecomer met a quiet moment. It stands, unless the leader returns in the same
    /// instant.
    private Optional<ElectionCount> beforeChange = Optional.empty();

    /// Whether the network has lost a probe or another uncounted message since the actors first agreed on the new
    /// leader.
    private boolean hasLostProbe;

    /// The count at the end of the last instant, if that instant was quiet and a probe had been lost.
    private Optional<ElectionCount> beforeFalseAlarm = Optional.empty();

    private Optional<Return> returnOfLeader = Optional.empty();
    private Optional<ElectionCount> ended = Optional.empty();

    /// Creates the counter of a run.
    ///
    /// @param awaitsCrash false to count the whole run even if a leader crashes
    /// @param writtenEnd the original end of a scenario that was prolonged. The counter stops a prolonged run when the
    ///     count ends
    ElectionCounter(Scenario scenario, boolean awaitsCrash, Optional<Duration> writtenEnd) {
        this.electors = Electors.of(scenario);
        this.nodes = electors.nodes();
        this.awaitsCrash = awaitsCrash;
        this.writtenEnd = writtenEnd;
        this.patienceNanos = electors.patience().toNanos();
        this.shared = new SharedAggregates(config -> scenario.algorithms().stream()
                .filter(algorithm -> algorithm.config().equals(config))
                .flatMap(algorithm -> scenario.deployment(algorithm).groups().stream())
                .toList());
        this.leaders = shared.of(electors.role().tracker());
        this.agreed =
                electors.agreement().map(check -> condition(check, scenario)).orElseGet(this::oneLeader);
        this.rule = CountingRule.of(electors);
        CountingRule.Judge judge = rule.in(electors, shared);
        this.uncounted = judge.uncounted();
        this.isOfElection = judge.isOfElection();
    }

    private <C extends Record> Condition condition(Check<C> check, Scenario scenario) {
        return check.condition(scenario.deployment(check.algorithm()), shared);
    }

    private Condition oneLeader() {
        return Condition.reading(
                leaders,
                role -> role.holders().size() == 1,
                role -> role.holders().size() + " nodes lead",
                _ -> Optional.empty());
    }

    /// The listeners of the run, in the order in which they must receive each event.
    ImmutableList<TraceSink> sinks() {
        return ImmutableList.<TraceSink>builder()
                .add(this::beforeEvent)
                .addAll(shared.all())
                .add(agreed)
                .add(traffic)
                .add(this::afterEvent)
                .build();
    }

    private void beforeEvent(TraceEvent event) {
        if (!hasEnded() && event.timeNanos() > nowNanos) {
            advanceTo(event.timeNanos());
        }
        if (event.kind() == Kind.START || event.kind() == Kind.CRASH) {
            messagesSinceChange = 0;
        }
        if (hasEnded()) {
            if (writtenEnd.isPresent() && (event.kind() == Kind.TIMER || event.kind() == Kind.DELIVER)) {
                throw new RunStoppedException("the count has ended");
            }
            return;
        }
        switch (event.kind()) {
            case FAULT, FAULT_END, RESUME -> onChange();
            case START -> onStart(event.node());
            case CRASH -> onCrash(event.node());
            case OBSERVATION -> {
                if (event.subject() instanceof ElectionObservation.Withdrew) {
                    onChange();
                }
            }
            case DROP -> hasLostProbe |= haveActorsElected() && isLostProbe(event);
            default -> {}
        }
    }

    private boolean haveActorsElected() {
        return !electors.hasPrograms() && !crashedLeaders.isEmpty() && secondsToAgree.isPresent();
    }

    private boolean isLostProbe(TraceEvent drop) {
        return drop.reason().equals(DropReason.LOSS.toString()) && others.contains(MessageTypes.nameOf(drop.subject()));
    }

    /// Handles a fault, a feigned failure or a latecomer. A node restarts or resumes before the event that ends its
    /// fault.
    private void onChange() {
        if (quietSinceNanos.isPresent() && crashedLeaders.isEmpty()) {
            hasNewOccasion |= !counted.isEmpty();
        } else if (quietSinceNanos.isPresent() && beforeChange.isEmpty()) {
            beforeChange = Optional.of(count(Completion.FINISHED));
        }
    }

    private void onStart(Address node) {
        if (crashedLeaders.contains(node)) {
            returnOfLeader = Optional.of(new Return(node, Duration.ofNanos(nowNanos)));
        } else if (nodes.contains(node)) {
            onChange();
            live.add(node);
            boolean isNew = started.add(node);
            if (crashedLeaders.isEmpty()) {
                hasNewOccasion |= !counted.isEmpty() && nowNanos > beginNanos;
            }
            if (isNew && crashedLeaders.isEmpty()) {
                begin();
            } else if (isNew) {
                participants++;
            }
        }
    }

    private void onCrash(Address node) {
        live.remove(node);
        if (awaitsCrash && crashedLeaders.isEmpty() && leaders.holders().contains(node)) {
            crashedLeaders.add(node);
            leadersAtCrash = leaders.holders().size();
            begin();
            counted.clear();
            others.clear();
            unknown.clear();
            uncounted.forgetEarlierElections();
            excludedByName.clear();
            excludedSinceLastCounted.clear();
            traffic.forgetRoutes();
        } else if (!crashedLeaders.isEmpty()
                && nowNanos == beginNanos
                && leaders.holders().contains(node)) {
            crashedLeaders.add(node);
        }
    }

    private void begin() {
        beginNanos = nowNanos;
        secondsToAgree = Optional.empty();
        quietSinceNanos = OptionalLong.empty();
    }

    private void afterEvent(TraceEvent event) {
        if (event.kind() == Kind.SEND) {
            boolean counts = isOfElection.test(event);
            if (counts) {
                onElectionMessage(event);
            }
            if (!copies.isFurtherCopy(event)) {
                String type = MessageTypes.nameOf(event.subject());
                (counts ? counted : others).add(type);
                uncounted.latest().ifPresent(unknown::add);
                if (!counts && rule.excludesByName(event) && nodes.contains(event.node())) {
                    excludedSinceLastCounted.add(type);
                }
            }
        }
    }

    private void onElectionMessage(TraceEvent send) {
        if (counted.isEmpty() && crashedLeaders.isEmpty()) {
            begin();
        }
        hasSeveralElections |= hasNewOccasion || isOver();
        hasRecognizedMessage = true;
        excludedByName.addAll(excludedSinceLastCounted);
        excludedSinceLastCounted.clear();
        lastSendNanos = nowNanos;
        quietSinceNanos = OptionalLong.empty();
        traffic.onElectionMessage(send);
        if (electors.hasPrograms()) {
            checkLimit();
        }
    }

    /// An election may grow exponentially, and programs would need hours to reach the limit of events. Even a careless
    /// Bully stays below n³.
    private void checkLimit() {
        long limit = Math.max(MESSAGE_LIMIT_MIN, LongMath.pow(nodes.size(), 3));
        if (++messagesSinceChange == limit) {
            throw new RunStoppedException(
                    "dsim stopped an election after " + Numbers.counted(limit, "message") + ". Try smaller --sizes");
        }
    }

    private void advanceTo(long laterNanos) {
        onEndOfInstant();
        nowNanos = laterNanos;
        boolean mayEnd = awaitsCrash
                ? !crashedLeaders.isEmpty()
                : writtenEnd.filter(end -> nowNanos > end.toNanos()).isPresent();
        if (returnOfLeader.isPresent()) {
            ended = Optional.of(count(Completion.CUT_OFF));
        } else if (beforeChange.isPresent()) {
            ended = beforeChange;
        } else if (mayEnd && isOver()) {
            ended = Optional.of(count(Completion.FINISHED));
        }
    }

    /// Within an instant, the nodes may seem to agree just because a node has not yet reported its new state.
    private void onEndOfInstant() {
        if (crashedLeaders.isEmpty() || nowNanos == beginNanos) {
            participants = live.size();
        }
        if (secondsToAgree.isEmpty() && isAgreed()) {
            secondsToAgree = Optional.of(Numbers.inSeconds(nowNanos - beginNanos));
        }
        boolean isQuiet = !traffic.hasMessageUnderWay() && isAgreed();
        quietSinceNanos = isQuiet ? OptionalLong.of(quietSinceNanos.orElse(nowNanos)) : OptionalLong.empty();
        if (beforeFalseAlarm.isPresent() && !isAgreed()) {
            beforeChange = beforeFalseAlarm;
        }
        beforeFalseAlarm = isQuiet && hasLostProbe ? Optional.of(count(Completion.FINISHED)) : Optional.empty();
    }

    private boolean isOver() {
        return nowNanos - quietSinceNanos.orElse(nowNanos) > patienceNanos;
    }

    private boolean isAgreed() {
        return !lacksLeader() && agreed.holds() && !agreed.isVacuous();
    }

    /// A user's own check may accept nodes that all follow a dead leader. Programs, however, may agree and then exit.
    private boolean lacksLeader() {
        return leaders.holders().isEmpty() && !electors.hasPrograms();
    }

    private String objection() {
        if (lacksLeader()) {
            return "no node leads";
        }
        return agreed.explanation() + (agreed.holds() && !agreed.advice().isEmpty() ? ". " + agreed.advice() : "");
    }

    /// Whether the run has sent any election message, even outside the counted period.
    boolean hasRecognizedMessage() {
        return hasRecognizedMessage;
    }

    /// Names the types that the count has left out, and says how to count them.
    Optional<String> adviceOnTypes() {
        return uncounted.advice();
    }

    /// Whether the count has ended before the run.
    boolean hasEnded() {
        return ended.isPresent();
    }

    Optional<Return> returnOfLeader() {
        return returnOfLeader;
    }

    /// The count of a run that has ended at a time.
    ElectionCount result(long endNanos) {
        if (!hasEnded()) {
            advanceTo(endNanos);
        }
        return ended.orElseGet(() -> count(endingOfRun()));
    }

    private Completion endingOfRun() {
        if (isOver()) {
            return Completion.FINISHED;
        } else if (secondsToAgree.isEmpty()) {
            return Completion.NEVER_AGREED;
        }
        return isAgreed() || nowNanos - lastSendNanos < SILENCE.toNanos()
                ? Completion.ENDLESS
                : Completion.AGREEMENT_LOST;
    }

    private ElectionCount count(Completion ending) {
        Multiset<String> answers = LinkedHashMultiset.create();
        Multisets.filter(unknown, uncounted.answers()::test)
                .forEachEntry((message, times) -> answers.add(message.type(), times));
        return new ElectionCount(
                leadersAtCrash,
                participants,
                ImmutableMultiset.copyOf(Multisets.sum(counted, answers)),
                ImmutableMultiset.copyOf(Multisets.difference(others, answers)),
                ImmutableMultiset.copyOf(Multisets.difference(excludedByName, answers)),
                uncounted.doubt(),
                traffic.onlyStarter(),
                secondsToAgree,
                isAgreed() ? Optional.empty() : Optional.of(objection()),
                ending,
                hasSeveralElections && crashedLeaders.isEmpty(),
                traffic.formsRing(live));
    }
}
