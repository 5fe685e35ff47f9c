package dsim.algorithms.gcd.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.election.ElectionObservation;
import dsim.algorithms.election.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.ElectionObservation.BecameLeader;
import dsim.algorithms.election.ElectionObservation.Joined;
import dsim.algorithms.election.ElectionObservation.Withdrew;
import dsim.algorithms.election.IdOrder;
import dsim.algorithms.election.ProcessId;
import dsim.algorithms.gcd.history.ListedMembers;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GcdServer;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.KnownMembers;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The answer of lab 2, simulated or live: who has joined with which identity, and why the leader wins. */
public final class GroupAnswer implements ReportObserver {

    private static final int SHOWN_MAX = 6;

    private final ListedMembers listed = new ListedMembers();

    /** The members of this run, in contrast to the members of other programs. */
    private final Map<ProcessId, Address> own = new HashMap<>();

    /** The leader of each member of this run that is up and takes part. */
    private final Map<Address, Optional<ProcessId>> leaders = new HashMap<>();

    /** The running nodes that could not join, each with the reason why it has no list. */
    private final Map<Address, String> unlisted = new LinkedHashMap<>();

    /** The leaders that an announcement has named. */
    private final Set<ProcessId> namedLeaders = new HashSet<>();

    /** The members that have answered an ELECTION or a probe. */
    private final Set<Address> answerers = new HashSet<>();

    private boolean hasUnnamedAnnouncement;

    private IdOrder order = IdOrder.LARGEST;

    /** The announcement that was sent last, unless its sender has reported anything since. */
    private Optional<Coordinator> announced = Optional.empty();

    private long secondFormats;

    /** Whether an OK has been sent since the latest message arrived. */
    private boolean hasAnswered;

    private long secondAnswers;

    @Override
    public void on(TraceEvent event) {
        listed.on(event);
        countSecondFormats(event);
        countSecondAnswers(event);
        Object subject = event.subject();
        if (event.kind() == TraceEvent.Kind.DELIVER) {
            noteSignsOfLeader(event.peer(), subject);
        }
        if (subject instanceof GcdUnreachable none && !leaders.containsKey(event.node())) {
            unlisted.put(event.node(), none.why());
        } else if (subject instanceof ElectionObservation || event.kind() == TraceEvent.Kind.CRASH) {
            unlisted.remove(event.node());
        }
        if (subject instanceof Joined joined) {
            own.put(joined.self(), event.node());
            order = joined.order();
        }
        if (event.kind() == TraceEvent.Kind.CRASH || subject instanceof Withdrew) {
            leaders.remove(event.node());
        } else if (subject instanceof BecameLeader leads) {
            leaders.put(event.node(), Optional.of(leads.self()));
        } else if (subject instanceof AcceptedLeader follows) {
            leaders.put(event.node(), Optional.of(follows.leader()));
        } else if (subject instanceof ElectionObservation) {
            leaders.put(event.node(), Optional.empty());
        }
    }

    private void noteSignsOfLeader(Address sender, Object message) {
        boolean isAnswer = message instanceof GroupMessage.Ok || message instanceof GroupMessage.ProbeAnswer;
        if (isAnswer && answerers.size() < KnownMembers.MAX_MEMBERS) {
            answerers.add(sender);
        } else if (message instanceof Coordinator announcement && namedLeaders.size() < KnownMembers.MAX_MEMBERS) {
            announcement.leader().ifPresent(namedLeaders::add);
            hasUnnamedAnnouncement |= announcement.leader().isEmpty();
        }
    }

    /** Whether several members of other programs may have announced themselves, and no message points to the one that is followed. */
    public boolean isLeaderGuessed() {
        boolean hasChoice = ranked().size() > own.size() + 1;
        return hasUnnamedAnnouncement
                && hasChoice
                && leader().filter(id -> !isSeen(id)).isPresent();
    }

    private boolean isSeen(ProcessId leader) {
        return own.containsKey(leader)
                || namedLeaders.contains(leader)
                || listed.addressOf(leader).filter(answerers::contains).isPresent();
    }

    private void countSecondFormats(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof Coordinator next) {
            if (announced.filter(last -> last.to().equals(next.to())).isPresent()) {
                secondFormats++;
            }
            announced = Optional.of(next);
        } else if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            announced = Optional.empty();
        }
    }

    private void countSecondAnswers(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof GroupMessage.Ok) {
            secondAnswers += hasAnswered ? 1 : 0;
            hasAnswered = true;
        } else if (event.kind() == TraceEvent.Kind.DELIVER) {
            hasAnswered = false;
        }
    }

    private Answer secondFormats() {
        return Answer.of(
                secondAnswers == 0
                        ? ""
                        : "Members send " + Numbers.counted(secondAnswers, "OK message")
                                + " twice, which some programs of this dialect need. To simulate this, use --set network.codec=always.",
                secondFormats == 0
                        ? ""
                        : "Winners send " + Numbers.counted(secondFormats, "COORDINATOR message")
                                + " again in a second format, which some programs of this dialect need.");
    }

    @Override
    public ImmutableList<Section> sections() {
        // If a scenario gives no identities, the members are only numbered, and there is nothing to explain.
        return own.keySet().stream().allMatch(GroupAnswer::isByPosition)
                ? ImmutableList.of(table(), outsiders(), secondFormats())
                : ImmutableList.of(table(), outsiders(), answer());
    }

    private Answer outsiders() {
        return Emphasis.PROBLEM.of(unlisted.entrySet().stream()
                .findFirst()
                .map(first -> first.getKey().host()
                        + (unlisted.size() > 1 ? " and " + Numbers.counted(unlisted.size() - 1, "other") : "")
                        + " cannot join, because the GCD sends no list (" + first.getValue() + ").")
                .orElse(""));
    }

    public Answer answer() {
        if (isLeaderGuessed()) {
            return Answer.in(List.of(secondFormats(), Emphasis.CONCLUSION.of(guess(leader().orElseThrow()))));
        }
        List<ProcessId> ranked = ranked();
        Table shown = strongest(ranked, SHOWN_MAX);
        return Answer.in(List.of(
                        secondFormats(),
                        Emphasis.CONCLUSION.of(leader().map(this::reason).orElse(""))))
                .showing(shown);
    }

    private Table strongest(List<ProcessId> ranked, int count) {
        return ranked.size() <= count
                ? table()
                : table(
                        "The " + count + " strongest of " + Numbers.counted(ranked.size(), "member"),
                        ranked.subList(0, count));
    }

    /** The leader on which all members of this run agree, unless it is known to be down. */
    private Optional<ProcessId> leader() {
        Set<Optional<ProcessId>> followed = new HashSet<>(leaders.values());
        return followed.size() == 1 ? followed.iterator().next().filter(id -> !isDown(id)) : Optional.empty();
    }

    private boolean followsItself(ProcessId id) {
        return Optional.of(id).equals(leaders.get(own.get(id)));
    }

    private boolean isDown(ProcessId id) {
        return own.containsKey(id) && !leaders.containsKey(own.get(id));
    }

    private List<ProcessId> ranked() {
        Set<ProcessId> all = new HashSet<>(Sets.union(own.keySet(), listed.identities()));
        leader().ifPresent(all::add);
        return all.stream().sorted(order.reversed()).toList();
    }

    private Table table() {
        return table("Members, the strongest first", ranked());
    }

    private Table table(String title, List<ProcessId> members) {
        Optional<ProcessId> leader = leader();
        return Table.of("group", title, members)
                .words("member", "member", this::name)
                .numbers("days", "days to birthday", ProcessId::days)
                .numbers("suId", "SU id", id -> Long.toString(id.suId()))
                .words(
                        "state",
                        "at the end",
                        id -> leader.equals(Optional.of(id)) || followsItself(id) ? "leads" : isDown(id) ? "down" : "")
                .build();
    }

    private String name(ProcessId id) {
        return own.containsKey(id)
                ? own.get(id).host()
                : listed.addressOf(id).map(Address::name).orElse(id.toString());
    }

    private String guess(ProcessId leader) {
        List<ProcessId> members = ranked();
        ProcessId weakest = members.get(members.size() - 1);
        boolean mayBeWeakest = !own.containsKey(weakest) && !weakest.equals(leader);
        return "The leader is only a guess: a COORDINATOR has arrived that names no sender, and no answer confirms "
                + leader + "."
                + (mayBeWeakest ? " If " + weakest + " uses the opposite --order, it may have sent that message." : "");
    }

    private String reason(ProcessId leader) {
        List<ProcessId> ranked = ranked();
        if (ranked.size() == 1) {
            return name(leader) + " wins because it is the only member.";
        }
        int rank = ranked.indexOf(leader);
        boolean isSmallest = order == IdOrder.SMALLEST;
        String tie = rank + 1 < ranked.size() && ranked.get(rank + 1).days() == leader.days()
                ? ", and a " + (isSmallest ? "smaller" : "larger") + " SU id than " + name(ranked.get(rank + 1))
                : "";
        return stronger(ranked.subList(0, rank)) + name(leader) + " wins with the " + (isSmallest ? "fewest" : "most")
                + " days to its birthday (" + leader.days() + ")" + tie + ".";
    }

    private String stronger(List<ProcessId> members) {
        if (members.isEmpty()) {
            return "";
        }
        boolean isOne = members.size() == 1;
        return (isOne ? name(members.get(0)) + " is" : members.size() + " members are") + " stronger, but "
                + (members.stream().allMatch(this::isDown) ? "down" : "not leading") + "; of the others, ";
    }

    /** Whether both numbers of an identity are the position of its node. */
    private static boolean isByPosition(ProcessId id) {
        return id.suId() - GcdServer.FIRST_SU_ID == id.days();
    }
}
