package dsim.scenarios.run.trail;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.network.DropReason;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Orders the steps of a failed run by how much they explain. Each rule proposes a few steps with a rank, and a lower
/// rank comes first. The further proposals of a rule get ever higher ranks, so that no rule can fill the trail alone.
final class Ranking {

    static final int FACT = 0;
    static final int DIRECT = 10;
    static final int LIKELY = 20;
    static final int POSSIBLE = 30;
    static final int BACKGROUND = 40;

    /// The difference in rank between two successive proposals of a rule.
    static final int NEXT = 3;

    static final int PROPOSALS_MAX = 12;

    private final StepsToFailure steps;
    private final Complaint complaint;
    private final OtherKeys otherKeys;

    /// The nodes of the complaint, and the nodes whose messages have triggered its facts.
    private final Set<Address> central = new HashSet<>();

    /// The inputs to which the nodes have reacted with the facts.
    private final List<Step> triggers = new ArrayList<>();

    private final Map<Step, Integer> ranks = new LinkedHashMap<>();

    Ranking(StepsToFailure steps, Complaint complaint, OtherKeys otherKeys) {
        this.steps = steps;
        this.complaint = complaint;
        this.otherKeys = otherKeys;

        central.addAll(complaint.nodes);
        complaint.facts.forEach(
                fact -> steps.trigger(complaint.completion(fact)).ifPresent(triggers::add));
        triggers.forEach(input -> central.add(input.sender()));
    }

    /// The steps proposed so far that are likely to be shown. Later rules add what surrounds them.
    List<Step> core() {
        return ranked().stream().filter(step -> rankOf(step) < POSSIBLE).toList();
    }

    /// The [#ranked] steps without those that would only fill a short trail.
    List<Step> withoutBackground() {
        return ranked().stream().filter(step -> rankOf(step) < BACKGROUND).toList();
    }

    /// The steps that may explain the failure, the most telling first.
    List<Step> ranked() {
        return ranks.keySet().stream()
                .sorted(Comparator.comparingInt(this::rankOf))
                .toList();
    }

    int rankOf(Step step) {
        return ranks.getOrDefault(step, BACKGROUND);
    }

    void propose(int rank, Step step) {
        if (!Faults.hitsOneMessage(step)) {
            ranks.merge(step, rank, Math::min);
        }
    }

    void propose(int firstRank, Stream<Step> candidates) {
        int rank = firstRank;
        for (Step step :
                candidates.filter(this::isInformative).limit(PROPOSALS_MAX).toList()) {
            if (ranks.getOrDefault(step, Integer.MAX_VALUE) > rank) {
                propose(rank, step);
                rank += NEXT;
            }
        }
    }

    /// A restart is told with its crash, and a timer shows in what its node does next. Other keys, messages after the
    /// wrong step or before the start of the programs that a checker names, and messages to a node that does not exist
    /// explain nothing.
    boolean isInformative(Step step) {
        boolean isAfterwards = !complaint.isOmission
                && step.is(Kind.SEND)
                && !step.isDisturbed()
                && complaint.facts.stream().allMatch(fact -> fact.isBefore(step));
        return !step.is(Kind.START)
                && (!step.is(Kind.TIMER) || complaint.isFatal(step))
                && !isAfterwards
                && !(step.isMessage() && step.atNanos() < complaint.beginNanos)
                && !Faults.isLostBy(DropReason.NO_SUCH_NODE, step)
                && (!otherKeys.include(step) || triggers.contains(step));
    }

    /// Messages between the central nodes come first, then messages to these nodes, and then messages from them.
    int distance(Step message) {
        return (central.contains(message.receiver()) ? 0 : 2)
                + (central.contains(message.sender()) ? 0 : 1)
                + (message.sender().equals(message.receiver()) ? 2 : 0);
    }

    /// The first message of each type on each link. Each type is shown once before any is repeated, and rare types come
    /// first.
    Stream<Step> varied(Stream<Step> messages) {
        List<Step> first = StepsToFailure.firstOfEach(messages.filter(this::isInformative), Step::channel)
                .sorted(Comparator.comparingInt(steps::frequency).thenComparingInt(this::distance))
                .toList();
        return Stream.concat(
                        StepsToFailure.firstOfEach(first.stream(), step -> List.of(step.type(), step.event.kind())),
                        first.stream())
                .distinct();
    }

    static Set<Address> nodesIn(List<Step> rows) {
        return rows.stream()
                .flatMap(step -> Stream.of(step.sender(), step.receiver()))
                .collect(ImmutableSet.toImmutableSet());
    }

    static long beginOf(List<Step> rows) {
        return rows.stream().mapToLong(step -> step.origin.atNanos()).min().orElse(0);
    }
}
