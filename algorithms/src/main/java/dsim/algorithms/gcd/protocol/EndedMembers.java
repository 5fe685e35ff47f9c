package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.election.protocol.ProcessId;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/// The higher members that did not accept the latest connection from a [GcdBully].
///
/// A GCD keeps listing members that have ended, and some programs announce their victory with that whole list and no
/// name. An ended member is not taken for the sender. But it may have returned at the same port, so it is a _possible
/// winner_ until it is called once more.
///
/// The GCD also lists members that have ended. So when a live member guesses who has sent an announcement, it rules out
/// any member that refuses its connections. In a scenario, `remember-refusals: true` does the same.
final class EndedMembers {

    private final Set<ProcessId> ended = new LinkedHashSet<>();
    private final Set<ProcessId> possibleWinners = new LinkedHashSet<>();

    boolean contains(ProcessId member) {
        return ended.contains(member);
    }

    void onUnnamedAnnouncement(Predicate<ProcessId> isListed) {
        ended.stream().filter(isListed).forEach(possibleWinners::add);
    }

    ImmutableList<ProcessId> possibleWinners() {
        return ImmutableList.copyOf(possibleWinners);
    }

    /// Notes a connection that could not be opened, and returns whether the member was a possible winner.
    boolean markEnded(ProcessId member) {
        ended.add(member);
        return possibleWinners.remove(member);
    }

    /// Notes that a member is running, and returns whether it was a possible winner.
    boolean markAlive(ProcessId member) {
        ended.remove(member);
        return possibleWinners.remove(member);
    }

    void ruleOut(Predicate<ProcessId> hasLost) {
        possibleWinners.removeIf(hasLost);
    }
}
