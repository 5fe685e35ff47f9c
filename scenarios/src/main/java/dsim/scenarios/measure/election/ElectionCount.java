package dsim.scenarios.measure.election;

import com.google.common.collect.ImmutableMultiset;
import dsim.check.Doubt;
import java.util.Optional;

/// The election of one run.
///
/// @param leadersAtCrash how many nodes led when the count began at a crash; 0 if the count covers the whole run
/// @param live the nodes that survived the leader's crash, and the latecomers that took part. Without that crash, the
///     live nodes at the end
/// @param counted the messages of the election, by type
/// @param others the other messages of the same period, by type
/// @param excludedByName the other messages that only their names exclude, up to the last counted message
/// @param doubt why the counted messages may not be the whole cost
/// @param starter the node that has started the election, if there was only one
/// @param secondsToAgree the time until the first agreement, since the leader's crash, or else since the first election
///     message or the start of the last node, whichever came later; empty if the nodes never agreed
/// @param objection why the nodes did not agree when the count ended; empty if they did
/// @param hasSeveralElections whether the count of a whole run includes further joins, faults or separate elections
/// @param isOnRing whether every node has sent its election messages only to one or two neighbours
record ElectionCount(
        int leadersAtCrash,
        int live,
        ImmutableMultiset<String> counted,
        ImmutableMultiset<String> others,
        ImmutableMultiset<String> excludedByName,
        Optional<Doubt> doubt,
        Optional<String> starter,
        Optional<Double> secondsToAgree,
        Optional<String> objection,
        Completion ending,
        boolean hasSeveralElections,
        boolean isOnRing) {

    /// How a count has ended. Only a finished count is the cost of an election.
    enum Completion {
        FINISHED,
        /// The crashed leader has returned, so the run must be repeated without that return.
        CUT_OFF,
        /// The nodes have agreed at some time, but were still electing at the limit.
        ENDLESS,
        /// The nodes have agreed at some time, but have stopped electing without agreement.
        AGREEMENT_LOST,
        NEVER_AGREED
    }

    ElectionCount endingAs(Completion other) {
        return new ElectionCount(
                leadersAtCrash,
                live,
                counted,
                others,
                excludedByName,
                doubt,
                starter,
                secondsToAgree,
                objection,
                other,
                hasSeveralElections,
                isOnRing);
    }

    /// The doubt that takes the place of the cost. The doubtful types of an actor give a second count instead.
    Optional<Doubt> withholding() {
        return doubt.filter(_ -> excludedByName.isEmpty());
    }

    boolean isFinished() {
        return ending == Completion.FINISHED;
    }

    boolean hasLeaderCrashed() {
        return leadersAtCrash > 0;
    }

    int messages() {
        return counted.size();
    }

    int messagesOfAllTypes() {
        return counted.size() + excludedByName.size();
    }
}
