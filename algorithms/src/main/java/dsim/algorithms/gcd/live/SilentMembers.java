package dsim.algorithms.gcd.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import java.util.LinkedHashSet;
import java.util.Set;

/// Warns if a member has won because the others have ignored its ELECTION. In some dialects, an answer comes on a new
/// connection and names no sender, so any message from a member removes the suspicion.
final class SilentMembers implements AdvisingObserver {

    private final Set<Address> asked = new LinkedHashSet<>();
    private boolean hasHeardMember;
    private boolean hasWon;

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case SEND -> {
                if (event.subject() instanceof GroupMessage.Election && !hasHeardMember) {
                    asked.add(event.peer());
                    hasWon = false;
                }
            }
            case DISCONNECT -> {
                if (event.subject() != DisconnectReason.CLOSED && event.subject() != DisconnectReason.RESET) {
                    asked.remove(event.peer());
                }
            }
            case DELIVER -> hasHeardMember |= !(event.subject() instanceof GroupMessage.Members);
            case DROP -> hasHeardMember |= event.reason().equals(DropReason.MALFORMED.toString());
            default -> hasWon |= event.subject() instanceof BecameLeader;
        }
    }

    @Override
    public ImmutableList<String> warnings() {
        return !hasWon || hasHeardMember || asked.isEmpty()
                ? ImmutableList.of()
                : ImmutableList.of(asked.iterator().next().host()
                        + " has not answered the ELECTION. If that program is running, look at its output:"
                        + " it may expect the messages of another --dialect.");
    }
}
