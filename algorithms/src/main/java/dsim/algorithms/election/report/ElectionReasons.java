package dsim.algorithms.election.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Sketch;
import dsim.algorithms.election.history.MemberStatus;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Adds sketches to the picture of an election, which say why a node gives way and why the winner wins. A subclass
/// reads the reasons from the messages of its algorithm.
///
/// Play dwells on sketches, so they are rare. After each join or fault, only the first node that gives way gets a
/// sketch. The same win is shown once between two faults. A long series of faults is explained only at first.
public abstract class ElectionReasons implements Function<TraceEvent, Map<Address, Appearance>> {

    private static final int STRONGEST_SHOWN = 8;
    private static final int FAULTS_EXPLAINED = 5;

    private static final ImmutableSet<Kind> FAULTS =
            ImmutableSet.of(Kind.CRASH, Kind.PAUSE, Kind.RESUME, Kind.FAULT, Kind.FAULT_END);

    /// The reason why a node wins or gives way.
    ///
    /// @param stronger the node itself if it wins, and otherwise the member to which it gives way
    /// @param because the clause that ends the caption
    /// @param heading the heading of the column with the evidence
    /// @param evidence a few words about each member
    public record Reason(ProcessId stronger, String because, String heading, Function<ProcessId, String> evidence) {}

    final ElectionAppearances picture;

    private final Map<Address, Joined> members = new HashMap<>();
    private boolean hasShownGivingWay;
    private final Set<String> shownWins = new HashSet<>();
    private final Set<Long> faultTimes = new HashSet<>();

    protected ElectionReasons(ElectionAppearances picture) {
        this.picture = picture;
    }

    /// Follows an event of a member, and returns a reason if the member wins or gives way in this event.
    protected abstract Optional<Reason> follow(TraceEvent event, Joined member);

    @Override
    public final ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        ImmutableMap<Address, Appearance> changed = picture.apply(event);
        if (event.subject() instanceof Joined joined) {
            members.put(event.node(), joined);
            hasShownGivingWay = false;
        } else if (FAULTS.contains(event.kind())) {
            hasShownGivingWay = false;
            shownWins.clear();
        }
        if (event.kind() == Kind.FAULT) {
            faultTimes.add(event.timeNanos());
        }
        Joined member = members.get(event.node());
        if (member == null || faultTimes.size() > FAULTS_EXPLAINED) {
            return changed;
        }
        Optional<Appearance> stage = follow(event, member).flatMap(reason -> stage(member, reason, event.timeNanos()));
        if (stage.isEmpty()) {
            return changed;
        }
        Map<Address, Appearance> explained = new LinkedHashMap<>(changed);
        Appearance look = explained.getOrDefault(event.node(), lookOf(member));
        explained.put(event.node(), look.stages(List.of(stage.get())));
        return ImmutableMap.copyOf(explained);
    }

    private Optional<Appearance> stage(Joined member, Reason reason, long nanos) {
        boolean wins = reason.stronger().equals(member.self());
        String outcome = wins ? " wins: " : " gives way to " + picture.nameOf(reason.stronger()) + ": ";
        String caption = picture.nameOf(member.self()) + outcome + reason.because();
        boolean isNew = wins ? shownWins.add(caption) : !hasShownGivingWay;
        if (!isNew) {
            return Optional.empty();
        }
        hasShownGivingWay |= !wins;
        List<ProcessId> ranked = picture.addresses().keySet().stream()
                .sorted(member.order().reversed())
                .toList();
        Appearance stage = lookOf(member).news(caption);
        // At time 0, the nodes start one after the other, so a table would lack some of them.
        boolean hasRanking = nanos > 0 && ranked.size() > 1;
        return Optional.of(hasRanking ? stage.sketch(ranking(ranked, member, reason)) : stage);
    }

    private Sketch ranking(List<ProcessId> ranked, Joined member, Reason reason) {
        List<ProcessId> strongest = ranked.subList(0, Math.min(STRONGEST_SHOWN, ranked.size()));
        List<ProcessId> shown = ranked.stream()
                .filter(id -> strongest.contains(id) || id.equals(member.self()) || id.equals(reason.stronger()))
                .toList();
        String part = shown.size() < ranked.size() ? " (" + shown.size() + " of " + ranked.size() + ")" : "";
        Table table = Table.of("", "The members, the " + strongest(member) + " id first" + part, shown)
                .words("", "member", picture::nameOf)
                .words("", member.self().suId() == 0 ? "id" : "id (days/SU id)", ProcessId::toString)
                .words(
                        "",
                        "state now",
                        id -> picture.status(id).map(ElectionReasons::state).orElse("unknown"))
                .words("", reason.heading(), reason.evidence())
                .build();
        return new Sketch.Rows(table, ImmutableList.of(shown.indexOf(reason.stronger())));
    }

    private Appearance lookOf(Joined member) {
        return picture.of(picture.status(member.self()).orElseThrow());
    }

    private static String state(MemberStatus member) {
        if (!member.up()) {
            return "down";
        }
        return member.paused() ? "paused" : "running";
    }

    /// The word for the id that wins by a member's configuration.
    protected static String strongest(Joined member) {
        return member.order() == IdOrder.LARGEST ? "largest" : "smallest";
    }
}
