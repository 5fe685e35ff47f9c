package dsim.algorithms.clocks.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Candidacy;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Correct;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Poll;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Refusal;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Report;
import dsim.algorithms.clocks.protocol.ClockObservation.BecameMaster;
import dsim.algorithms.clocks.protocol.ClockObservation.Claim;
import dsim.algorithms.clocks.protocol.ClockObservation.Discarded;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.GaveWay;
import dsim.algorithms.clocks.protocol.ClockObservation.MasterLost;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Keeps the clocks of a group together by Berkeley's algorithm: a master polls all clocks, averages those that are
/// close to each other and sends each node its correction.
///
/// Source: R. Gusella, S. Zatti, _The Accuracy of the Clock Synchronization Achieved by TEMPO in Berkeley UNIX 4.3BSD_,
/// IEEE Trans. Software Engineering 15(7), 1989. If the master is silent, the node whose timer fires first becomes a
/// candidate; it is the next master unless another node refuses. Departure: a master that meets another one with a
/// lower address gives way.
public final class BerkeleyNode implements Actor<BerkeleyMessage, BerkeleyNode.Timer> {

    public enum Timer {
        ROUND,
        /// The master has waited long enough for the answers of a round.
        ANSWER_TIMEOUT,
        /// A node has heard nothing from its master.
        MASTER_TIMEOUT,
        /// No node has refused a candidate.
        CANDIDACY_OVER,
        SAMPLE,
        /// Time for the next small step of a correction.
        SLEW
    }

    public record Config(
            @Param(value = "all nodes, the first master first", absent = "those-of-the-scenario", position = 1)
            Optional<ImmutableList<Address>> members,

            @Param(value = "interval between rounds", byDefault = "10s", min = "1ms")
            Duration every,

            @Param(
                    value = "largest difference between clocks that are included in the average",
                    byDefault = "1min",
                    min = "1ns",
                    shared = true)
            Duration gamma,

            @Param(value = "discard answers with a longer round trip", byDefault = "1s", min = "1ms")
            Duration answerWithin,

            @Param(value = "largest drift of the clocks in ppm", byDefault = "0", min = "0", max = "100000")
            double maxDrift,

            @Param(value = "clock correction method", byDefault = "step")
            Adjustment adjust,

            @Param(value = "who has chosen the clock's setting; --clock records it", byDefault = "scenario") @SetByDsim
            ClockOrigin clockFrom) {

        public Config {
            if (answerWithin.compareTo(every) >= 0) {
                throw new IllegalArgumentException("answer-within has to be shorter than every");
            }
        }

        /// How long a silent master counts as alive: two rounds and the answers.
        Duration masterWithin() {
            return every.multipliedBy(2).plus(answerWithin);
        }
    }

    private final Config config;
    private final HostContext<BerkeleyMessage, Timer> context;
    private final ImmutableList<Address> nodes;
    private final ClockDiscipline<Timer> clock;

    /// The answers of the present round; a master that has averaged waits for the next one.
    private final Map<Address, Estimated> answers = new LinkedHashMap<>();

    private boolean isMaster;
    private boolean isCandidate;
    private boolean isPolling;
    private long round;
    private Duration polledAt = Duration.ZERO;

    /// The report that the master has not answered yet. The answer removes it, so that each correction is applied once.
    private Optional<Reported> reported = Optional.empty();

    private record Reported(Address master, long round, Duration at) {}

    public BerkeleyNode(GroupContext<Config> group, Context<BerkeleyMessage, Timer> context) {
        this.config = group.config();
        this.context = HostContext.of(context);
        this.round = this.context.processBase() + context.requestBase();
        this.nodes = config.members().orElse(group.allNodes());
        this.clock = new ClockDiscipline<>(context, config.adjust(), Timer.SAMPLE, Timer.SLEW);
    }

    /// Makes the first node of the scenario the first master. All other nodes, and a node that restarts, wait for a
    /// master.
    @Override
    public void onStart() {
        clock.sample();
        boolean isFirstStart = context.restoredState().isEmpty();
        context.persist(true);
        if (isFirstStart && context.self().equals(nodes.getFirst())) {
            becomeMaster();
        } else {
            awaitMaster();
        }
    }

    private void becomeMaster() {
        isCandidate = false;
        isMaster = true;
        context.cancelTimer(Timer.MASTER_TIMEOUT);
        context.emit(new BecameMaster());
        poll();
    }

    private void awaitMaster() {
        if (isMaster) {
            context.emit(new GaveWay());
        }
        isMaster = false;
        isPolling = false;
        isCandidate = false;
        context.cancelTimer(Timer.ROUND);
        context.cancelTimer(Timer.ANSWER_TIMEOUT);
        context.cancelTimer(Timer.CANDIDACY_OVER);
        Duration patience = config.masterWithin();
        context.setTimer(Timer.MASTER_TIMEOUT, context.random("candidacy").between(patience, patience.multipliedBy(2)));
    }

    private void poll() {
        round++;
        isPolling = true;
        answers.clear();
        polledAt = context.uptime();
        sendToOthers(new Poll(round));
        context.setTimer(Timer.ANSWER_TIMEOUT, config.answerWithin());
        context.setTimer(Timer.ROUND, config.every());
    }

    private void sendToOthers(BerkeleyMessage message) {
        nodes.stream().filter(node -> !node.equals(context.self())).forEach(node -> context.send(node, message));
    }

    @Override
    public void onMessage(Address from, BerkeleyMessage message) {
        switch (message) {
            case Poll poll -> onPoll(from, poll);
            case Report report -> onReport(from, report);
            case Correct correction -> onCorrect(from, correction);
            case Candidacy _ -> onCandidacy(from);
            case Refusal _ when isCandidate -> awaitMaster();
            case Refusal _ -> {} // the candidacy has already ended
        }
    }

    private void onPoll(Address master, Poll poll) {
        if (isMaster && nodes.indexOf(context.self()) < nodes.indexOf(master)) {
            context.send(master, new Refusal());
            return;
        }
        awaitMaster();
        reported = Optional.of(new Reported(master, poll.round(), context.uptime()));
        context.send(master, new Report(poll.round(), clock.read()));
    }

    private void onCorrect(Address master, Correct correction) {
        Optional<Reported> answered =
                reported.filter(report -> report.master().equals(master) && report.round() == correction.round());
        answered.ifPresent(report -> {
            reported = Optional.empty();
            clock.follow(correction.by(), new Claim(master, correction.bound()), report.at(), config.maxDrift());
        });
    }

    private void onReport(Address from, Report report) {
        if (!isPolling || report.round() != round) {
            context.emit(new Discarded(from, "the answer came after the round"));
            return;
        }
        Duration roundTrip = context.uptime().minus(polledAt);
        Estimated estimate = CristianClient.estimate(
                from, report.clock(), roundTrip, context.now(), Duration.ZERO, config.maxDrift());
        context.emit(estimate);
        answers.put(from, estimate);
        if (answers.size() == nodes.size() - 1) {
            average();
        }
    }

    private void onCandidacy(Address from) {
        if (isMaster || isCandidate) {
            context.send(from, new Refusal());
        } else {
            awaitMaster();
        }
    }

    /// Ends a round: corrects all clocks that answered, and the master's own.
    private void average() {
        context.cancelTimer(Timer.ANSWER_TIMEOUT);
        isPolling = false;
        if (answers.isEmpty()) {
            return;
        }
        ImmutableList.Builder<Duration> offsets = ImmutableList.builder();
        offsets.add(Duration.ZERO);
        answers.values().forEach(estimate -> offsets.add(estimate.offset()));
        Duration mean = ClockAverage.of(offsets.build(), config.gamma());
        answers.forEach((node, estimate) ->
                context.send(node, new Correct(round, mean.minus(estimate.offset()), estimate.bound())));
        clock.correct(mean);
    }

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case ROUND -> poll();
            case ANSWER_TIMEOUT -> {
                nodes.stream()
                        .filter(node -> !node.equals(context.self()) && !answers.containsKey(node))
                        .forEach(node -> context.emit(new Discarded(node, "no answer in time")));
                average();
            }
            case MASTER_TIMEOUT -> {
                context.emit(new MasterLost());
                isCandidate = true;
                sendToOthers(new Candidacy());
                context.setTimer(Timer.CANDIDACY_OVER, config.answerWithin());
            }
            case CANDIDACY_OVER -> becomeMaster();
            case SAMPLE -> clock.sample();
            case SLEW -> clock.slew();
        }
    }
}
