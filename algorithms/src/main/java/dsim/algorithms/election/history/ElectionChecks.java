package dsim.algorithms.election.history;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.check.Condition;
import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The conditions that a scenario can expect of elections.
public final class ElectionChecks {
    private ElectionChecks() {}

    /// `leader-agreed`: one node leads and all live nodes know it. Paused nodes do not count as live, and one node
    /// alone is no agreement, unless it had to take over.
    ///
    /// @param state receives each event before the condition does
    public static Condition leaderAgreed(Leadership state) {
        Explanation explanation = new Explanation();
        return Condition.reading(
                        state,
                        Leadership::isAgreed,
                        leadership -> {
                            if (leadership.live() == 0) {
                                return "no running node takes part in the election";
                            }
                            Optional<Objection> objection = objection(leadership);
                            return objection.isPresent()
                                    ? explanation.of(objection.get(), leadership)
                                    : agreement(leadership);
                        },
                        leadership -> objection(leadership)
                                .map(objection -> objection.member().node()))
                .involving(state::holders)
                .judging("node", () -> state.live() > 1 || state.hasFollowerTakenOver() ? state.live() : 0)
                .advising("Add a node, so that at least two are running");
    }

    private static String agreement(Leadership leadership) {
        String leader = leadership.name(leadership.holders().getFirst());
        if (leadership.live() == 1) {
            return leader + (leadership.hasFollowerTakenOver() ? " has taken over" : " leads, but is alone");
        }
        return leader + " leads, and all " + leadership.live() + " live nodes know it";
    }

    /// A reason why the nodes do not agree.
    ///
    /// @param member a node that knows no leader, follows a node that does not lead, or leads beside another
    /// @param other the name of the other leader, if there is one
    private record Objection(MemberStatus member, Optional<String> other) {

        String text(Leadership leadership) {
            if (other.isPresent()) {
                return member.name() + " leads, and so does " + other.get();
            }
            return member.leader()
                    .map(leader -> member.name() + " follows " + leadership.nameOf(leader) + ", which does not lead")
                    .orElse(member.name() + " knows no leader");
        }
    }

    /// The text of the last objection, which is the same after most events.
    private static final class Explanation {

        private @Nullable Objection last;
        private String text = "";

        @SuppressWarnings("ReferenceEquality") // an unchanged status is the same object
        String of(Objection objection, Leadership leadership) {
            if (last == null
                    || objection.member() != last.member()
                    || !objection.other().equals(last.other())) {
                last = objection;
                text = objection.text(leadership);
            }
            return text;
        }
    }

    private static Optional<Objection> objection(Leadership leadership) {
        ImmutableList<Address> leaders = leadership.holders();
        for (MemberStatus member : leadership.statuses()) {
            if (member.isLive()
                    && !member.leads()
                    && (member.leader().isEmpty()
                            || !leadership.leads(member.leader().get()))) {
                return Optional.of(new Objection(member, Optional.empty()));
            }
        }
        return leaders.size() < 2
                ? Optional.empty()
                : Optional.of(
                        new Objection(leadership.status(leaders.get(1)), Optional.of(leadership.name(leaders.get(0)))));
    }

    /// `has-leader` and `two-leaders`: so many live nodes lead at once, whether or not the others know it. The check
    /// for two leaders is meant for `sometimes` where a network is partitioned.
    public static Condition leadersAtLeast(int count, Leadership state) {
        return Condition.reading(
                        state,
                        leadership -> leadership.holders().size() >= count,
                        leadership -> {
                            ImmutableList<Address> leaders = leadership.holders();
                            return switch (leaders.size()) {
                                case 0 -> "no node leads";
                                case 1 -> leadership.name(leaders.get(0)) + " leads alone";
                                default ->
                                    leadership.name(leaders.get(0)) + " and " + leadership.name(leaders.get(1))
                                            + " both lead";
                            };
                        },
                        leadership ->
                                leadership.holders().stream().skip(count - 1L).findFirst())
                .involving(state::holders)
                .judging("node", state::live);
    }

    /// `lower-never-leads`: no node follows a node that it wins against.
    public static Condition lowerNeverLeads() {
        Map<Address, Joined> joined = new HashMap<>();
        Set<Address> followers = new HashSet<>();
        return Condition.until(
                        event -> {
                            if (event.subject() instanceof Joined member) {
                                joined.put(event.node(), member);
                            }
                            Joined self = joined.get(event.node());
                            if (self != null && event.subject() instanceof AcceptedLeader) {
                                followers.add(event.node());
                            }
                            return event.subject() instanceof AcceptedLeader accepted
                                            && self != null
                                            && self.order().isAbove(self.self(), accepted.leader())
                                    ? Optional.of(
                                            event.node().host() + " (" + self.self() + ") follows " + accepted.leader()
                                                    + ", which is below it ("
                                                    + self.order().name().toLowerCase(Locale.ROOT) + " wins)")
                                    : Optional.empty();
                        },
                        () -> followers.isEmpty()
                                ? "no node followed a leader"
                                : Numbers.counted(followers.size(), "node")
                                        + " followed a leader, and none a lower one")
                .onStateChanges()
                .judging("node", followers::size)
                .advising("Run at least two nodes until an election has ended");
    }

    /// `election-restarted`: an election timed out and was repeated; meant for `sometimes`.
    public static Condition electionRestarted() {
        List<Address> restarted = new ArrayList<>();
        return Condition.of(
                        event -> {
                            if (event.subject() instanceof ElectionRestarted) {
                                restarted.add(event.node());
                            }
                        },
                        _ -> !restarted.isEmpty(),
                        _ -> restarted.isEmpty()
                                ? "no node restarted its election"
                                : restarted.getLast().host() + " restarted its election, the last of "
                                        + restarted.size() + " restarts",
                        _ -> restarted.stream().reduce((_, second) -> second))
                .judging("restart", restarted::size);
    }
}
