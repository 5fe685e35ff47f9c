package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Ints;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.history.ElectionVerbs;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.check.Basis;
import dsim.check.Doubt;
import dsim.node.Behaviour;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.program.watch.Identities;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds out whether n programs number themselves from 0 or from 1, if neither a rule nor an argument gives their ids.
/// A printed 0 or n proves the numbering. But a program may also print 0 for "no leader". So the n counts more, and a
/// 0 proves nothing if a program cannot mean the first node by it: the program begins with the 0 before it has received
/// an announcement, turns to it while the first node is down, or gives it up although the first node has kept running.
public final class FirstId {

    /// The evidence behind each statement that names a program as the leader.
    public enum Evidence implements Basis {
        /// Which node has which id.
        IDS
    }

    enum State {
        /// The ids begin at 1, or something else gives the ids, or no program has named a leader by its number.
        AS_ASSUMED,
        ZERO,
        UNKNOWN
    }

    private final Numberings numberings;
    private final Leaders fromZero;
    private final Leaders withoutIds;

    /// Whether the first id can no longer be in question.
    private boolean isSettled;

    private boolean hasPrintedZero;
    private boolean isZeroNobody;

    /// The first node may begin with its own id or with "no leader". Only the words of another node show which it was.
    private boolean hasOtherSpoken;

    private Optional<Address> first = Optional.empty();
    private boolean isFirstDown;

    /// The nodes that have been told a leader, or have named another leader than 0, since their start.
    private final Set<Address> informed = new HashSet<>();

    /// The nodes whose last word was 0.
    private final Set<Address> followingZero = new HashSet<>();

    /// The followers of 0 that have a reason to give it up, because the first node has stopped.
    private final Set<Address> abandoned = new HashSet<>();

    /// The last printed id that fits both numberings.
    private Optional<Integer> ambiguous = Optional.empty();

    private State state = State.AS_ASSUMED;

    FirstId(List<Deployment.NodeGroup<ProgramSettings>> groups, Numberings numberings) {
        this.numberings = numberings;
        this.fromZero = new Leaders(groups, ImmutableMap.of(), _ -> Optional.empty());
        this.withoutIds = new Leaders(groups, ImmutableMap.of(), _ -> Optional.empty());
        this.isSettled = numberings.highestNumber() == 0
                || groups.stream()
                        .map(Deployment.NodeGroup::config)
                        .filter(config -> config.has(WatchRule.Key.LEADER))
                        .anyMatch(config -> !config.edition().has(Behaviour.PROVEN_FIRST_ID)
                                || !config.namesLeadersWithoutId()
                                || config.leadsWithoutId());
    }

    /// Only an announcement tells who has won. An unknown type may be a mere greeting or heartbeat, and a poll only
    /// asks.
    void onDelivery(TraceEvent delivery) {
        if (!isSettled && !informed.contains(delivery.node())) {
            String type = MessageTypes.nameOf(delivery.subject());
            if (ElectionVerbs.kindOfType(type).equals(Optional.of(ElectionCost.COORDINATOR))
                    && !ElectionVerbs.mayBePoll(type)) {
                informed.add(delivery.node());
            }
        }
    }

    /// Follows a change of state. The [Numberings] must have noted it already.
    void on(TraceEvent event) {
        if (isSettled) {
            return;
        }
        withoutIds.on(event);
        fromZero.on(event);
        Address node = event.node();
        if (event.subject() instanceof ProgramObservation.HasId has) {
            first = first.or(() -> Optional.of(node).filter(_ -> has.id().equals("1")));
            withoutIds.renumber(node, Optional.empty());
            fromZero.renumber(node, Optional.ofNullable(Ints.tryParse(has.id())).map(id -> Integer.toString(id - 1)));
        } else if (event.subject() instanceof ProgramObservation.KnowsLeader knows) {
            Optional.ofNullable(Ints.tryParse(Identities.normalized(knows.leader())))
                    .ifPresent(id -> onPrinted(node, id));
            state = stateOfEvidence();
        } else if (event.subject() instanceof ElectionObservation.Joined) {
            isSettled = true; // the programs use the ids of dsim's own members
            state = State.AS_ASSUMED;
        } else if (event.kind() == TraceEvent.Kind.CRASH
                || event.kind() == TraceEvent.Kind.PAUSE
                || event.subject() instanceof ProgramObservation.Exited) {
            onStop(node, event.kind() == TraceEvent.Kind.PAUSE);
        } else if (event.kind() == TraceEvent.Kind.START || event.kind() == TraceEvent.Kind.RESUME) {
            isFirstDown &= !isFirst(node);
        }
    }

    private boolean isFirst(Address node) {
        return first.equals(Optional.of(node));
    }

    private void onStop(Address node, boolean keepsMemory) {
        if (isFirst(node)) {
            isFirstDown = true;
            abandoned.addAll(followingZero);
        }
        if (!keepsMemory) {
            informed.remove(node);
            followingZero.remove(node);
            abandoned.remove(node);
        }
    }

    private void onPrinted(Address node, int id) {
        boolean isUnexplained;
        if (id == 0) {
            isUnexplained = followingZero.add(node) && (isFirstDown || !informed.contains(node));
            hasPrintedZero = true;
        } else {
            isUnexplained = followingZero.remove(node) && !abandoned.remove(node);
            informed.add(node);
        }
        hasOtherSpoken |= !isFirst(node);
        isZeroNobody |= isUnexplained && !isFirst(node); // the first node may lead alone, until it meets the others
        isSettled = id == numberings.highestNumber();

        if (id > 0 && id < numberings.highestNumber()) {
            ambiguous = Optional.of(id);
        }
    }

    private State stateOfEvidence() {
        if (isSettled || numberings.areInArguments()) {
            return State.AS_ASSUMED;
        } else if (hasPrintedZero && hasOtherSpoken && !isZeroNobody) {
            return State.ZERO;
        }
        return ambiguous.isPresent() ? State.UNKNOWN : State.AS_ASSUMED;
    }

    State state() {
        return state;
    }

    /// Whether the ids may yet turn out to begin at 0. Afterwards, [#fromZero] no longer follows the run.
    boolean isOpen() {
        return !isSettled;
    }

    /// The reading in which each id is one less than the number of its node.
    Leaders fromZero() {
        return fromZero;
    }

    /// The reading that takes the place of the assumed ids. While the first id is unknown, no id means any node.
    Optional<Leaders> reading() {
        return switch (state) {
            case AS_ASSUMED -> Optional.empty();
            case ZERO -> Optional.of(fromZero);
            case UNKNOWN -> Optional.of(withoutIds);
        };
    }

    Optional<Doubt> doubt() {
        return ambiguous
                .filter(_ -> state == State.UNKNOWN)
                .map(id -> new Doubt(
                        Doubt.Kind.MISSING,
                        ImmutableSet.of(Evidence.IDS, WatchRule.Key.LEADER),
                        TraceEvent.noNode(),
                        "dsim cannot tell which node has the id " + id + ": the ids may begin at 0 or at 1",
                        UnambiguousCheck.ADVICE));
    }
}
