package dsim.algorithms.chord.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Appearance.Meaning;
import dsim.algorithm.Sketch;
import dsim.algorithms.chord.protocol.ChordConfig;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.chord.protocol.ChordObservation.Dropped;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.IdentifierShared;
import dsim.algorithms.chord.protocol.ChordObservation.Joined;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.algorithms.chord.protocol.ChordObservation.NotJoined;
import dsim.algorithms.chord.protocol.ChordObservation.Progress;
import dsim.algorithms.chord.protocol.ChordObservation.Stored;
import dsim.algorithms.chord.protocol.ChordObservation.Unreachable;
import dsim.algorithms.chord.protocol.Peer;
import dsim.trace.TraceEvent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Shows the members on their ring with their successors, fingers and keys, and the latest lookup. Further members of a
/// node are marks.
public final class ChordAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private static final Address KEY = Address.of("(key)", 0);
    private static final String LATEST_LOOKUP = "the latest lookup";
    private static final int FEW = 30;
    private static final int DIGITS_AMONG_FEW = 4;

    /// The tables of a larger ring would make its page too large.
    private static final int NODES_WITH_TABLES_MAX = 200;

    private final FingerTables fingers;
    private final KeyTables keys;
    private final LookupSteps working;
    private final boolean isExercise;
    private final MemberNames names;
    private final double circle;
    private final Set<Address> nodes;
    private final boolean hasVirtualMembers;
    private final TreeMap<BigInteger, Linked> members = new TreeMap<>();

    /// The members that have joined, but to which the ring's successors do not lead yet.
    private final Set<BigInteger> newcomers = new HashSet<>();

    /// The member that is drawn as its node.
    private final Map<Address, BigInteger> first = new HashMap<>();

    /// The members in other processes, of which only the identifiers are known.
    private final Set<Peer> elsewhere = new HashSet<>();

    /// The appearances of a run.
    ///
    /// @param hasVirtualMembers whether a node may have several members
    public ChordAppearances(ChordConfig config, List<Address> nodes, boolean hasVirtualMembers) {

        this.keys = new KeyTables(config);
        this.working = new LookupSteps(config, nodes);
        this.fingers = working.fingers();
        this.isExercise = new ChordTerms(config).isExercise();
        this.names = new ChordTerms(config).names();
        this.circle = BigInteger.ONE.shiftLeft(config.format().space().bits()).doubleValue();
        this.nodes = new HashSet<>(nodes);
        this.hasVirtualMembers = hasVirtualMembers;
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {

        keys.on(event);
        List<String> steps = working.steps(event).orElse(List.of());
        if (!isExercise
                && event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof Envelope envelope
                && envelope.body() instanceof Body.Store store) {
            return showMove(store, envelope.from(), new Peer(envelope.to(), event.node()));
        }
        if (event.kind() != TraceEvent.Kind.OBSERVATION && event.kind() != TraceEvent.Kind.CRASH) {
            return ImmutableMap.of();
        }
        Map<Address, Appearance> changed = new LinkedHashMap<>();
        if (event.kind() == TraceEvent.Kind.CRASH) {
            members.values().stream()
                    .map(Linked::self)
                    .filter(member -> member.address().equals(event.node()))
                    .toList()
                    .forEach(member -> remove(member, changed));
        } else if (event.subject() instanceof ChordObservation observation) {
            switch (observation) {
                case Linked linked -> onLinked(event, linked, changed);
                case Left left -> remove(left.self(), changed);
                case LookedUp lookup when !isExercise -> showLookup(lookup, changed);
                case LookedUp _ -> {} // an exercise shows the steps of a lookup when it is answered
                case Answered _ -> working.askedLookup(event).ifPresent(lookup -> showSteps(lookup, steps, changed));
                case Fingers table -> showAgain(table.self(), changed);
                case Stored entry -> showAgain(entry.self(), changed);
                case Dropped entry -> showAgain(entry.self(), changed);
                case Joined _, NotJoined _, IdentifierShared _, Progress _, Unreachable _ -> {} // not drawn
            }
        }
        return ImmutableMap.copyOf(changed);
    }

    private void onLinked(TraceEvent event, Linked linked, Map<Address, Appearance> changed) {
        linked.successors().forEach(peer -> meet(peer, changed));
        linked.predecessor().ifPresent(peer -> meet(peer, changed));
        Linked before = members.put(linked.self().id(), linked);
        Optional<Peer> next = successor(linked);
        boolean isNews =
                event.timeNanos() > 0 && (before == null || !successor(before).equals(next));
        if (before == null && isNews && !next.equals(Optional.of(linked.self()))) {
            newcomers.add(linked.self().id());
        } else if (!newcomers.contains(linked.self().id())) {
            admitSuccessors(linked);
        }
        changed.put(place(linked.self()), isNews && !isExercise ? withNews(linked, before == null) : of(linked));
        showMemberBefore(linked.self().id(), changed);
    }

    /// Shows a member that has a new successor.
    private Appearance withNews(Linked member, boolean hasJoined) {
        String name = names.of(member.self());
        return of(member)
                .step(hasJoined ? name + " joins the ring at id " + member.self() : "")
                .news(successor(member)
                        .map(peer -> name + " takes " + names.of(peer) + " as its successor")
                        .orElse(""));
    }

    private void admitSuccessors(Linked member) {
        Optional<BigInteger> next = successor(member).map(Peer::id);
        while (next.isPresent() && newcomers.remove(next.get())) {
            next = next.map(members::get).flatMap(ChordAppearances::successor).map(Peer::id);
        }
    }

    /// Shows the first key that a member hands over. A client's new value is no move, because its sender does not hold
    /// the key.
    private ImmutableMap<Address, Appearance> showMove(Body.Store store, Peer from, Peer to) {
        return store.entries().stream()
                .filter(entry -> keys.holds(from, entry.id()) && !keys.holds(to, entry.id()))
                .findFirst()
                .map(entry -> ImmutableMap.of(
                        KEY,
                        ofKey(entry.id())
                                .step("key " + Peer.text(entry.id()) + " moves from " + names.withId(from) + " to "
                                        + names.withId(to) + ", which takes over " + entry.key())))
                .orElse(ImmutableMap.of());
    }

    private Appearance ofKey(BigInteger id) {
        return Appearance.of("key " + label(id)).turn(id.doubleValue() / circle);
    }

    private void showAgain(Peer member, Map<Address, Appearance> changed) {
        Optional.ofNullable(members.get(member.id())).ifPresent(links -> changed.put(place(member), of(links)));
    }

    private void meet(Peer peer, Map<Address, Appearance> changed) {
        if (!nodes.contains(peer.address()) && elsewhere.add(peer)) {
            changed.put(place(peer), onRing(peer));
        }
    }

    private void remove(Peer member, Map<Address, Appearance> changed) {
        members.remove(member.id());
        newcomers.remove(member.id());
        changed.put(place(member), onRing(member).group("is no longer a member", Meaning.ABSENT));
        showMemberBefore(member.id(), changed);
    }

    /// Whether its successor is right depends on the members that follow it.
    private void showMemberBefore(BigInteger id, Map<Address, Appearance> changed) {
        Optional.ofNullable(members.lowerKey(id) == null ? members.lastEntry() : members.lowerEntry(id))
                .map(Map.Entry::getValue)
                .ifPresent(before -> changed.putIfAbsent(place(before.self()), of(before)));
    }

    private Appearance of(Linked member) {
        Appearance appearance = onRing(member.self());
        if (nodes.size() <= NODES_WITH_TABLES_MAX
                && place(member.self()).equals(member.self().address())) {
            appearance = appearance.tables(List.of(fingers.of(member), keys.of(member)));
        }
        Optional<Peer> successor = successor(member);
        if (successor.isEmpty()) {
            return appearance.wrong("has no successor");
        }
        appearance = appearance.pointer(place(successor.get()));
        if (!elsewhere.isEmpty()
                || successor.get().id().equals(idAfter(member.self().id()))) {
            return appearance;
        }
        return skipsOnlyNewcomers(member.self(), successor.get())
                ? appearance.group("does not point at the newcomer yet", Meaning.PENDING)
                : appearance.wrong("its successor is not the next live member");
    }

    private boolean skipsOnlyNewcomers(Peer member, Peer successor) {
        BigInteger id = idAfter(member.id());
        while (newcomers.contains(id) && !id.equals(successor.id()) && !id.equals(member.id())) {
            id = idAfter(id);
        }
        return id.equals(successor.id());
    }

    private BigInteger idAfter(BigInteger id) {
        BigInteger higher = members.higherKey(id);
        return higher == null ? members.firstKey() : higher;
    }

    private void showLookup(LookedUp lookup, Map<Address, Appearance> changed) {
        List<Peer> route = lookup.route();
        String key = "key " + Peer.text(lookup.id());
        Appearance mark = markOf(lookup, changed)
                .news("the lookup of " + key + " goes "
                        + route.stream().map(names::of).collect(Collectors.joining(" → "))
                        + (lookup.owner().isPresent() ? "" : " and fails"));
        List<Appearance> hops = new ArrayList<>();
        for (int hop = 1; hop <= lookup.path().size(); hop++) {
            Peer asked = route.get(hop);
            hops.add(afterHops(mark, hop)
                    .news("hop " + hop + " towards " + key + ": from " + names.of(route.get(hop - 1)) + " to "
                            + names.withId(asked) + working.reasonForHop(route.get(hop - 1), asked, lookup)
                            + (hop == lookup.path().size() ? reasonForEnd(asked, lookup) : "")));
        }
        changed.put(KEY, mark.stages(hops));
    }

    /// Shows a lookup of an exercise, with the [LookupSteps] as its captions.
    private void showSteps(LookedUp lookup, List<String> steps, Map<Address, Appearance> changed) {
        Appearance mark = markOf(lookup, changed);
        List<Appearance> stages = new ArrayList<>();
        for (int hops = 0; hops <= lookup.path().size(); hops++) {
            stages.add(afterHops(mark, hops).news(steps.get(hops)));
        }
        // With a sketch, the player also hurries through the forming of the ring.
        Optional.ofNullable(members.get(lookup.self().id()))
                .map(starter -> new Sketch.Rows(fingers.of(starter), ImmutableList.of()))
                .ifPresent(table -> stages.set(0, stages.getFirst().sketch(table)));
        changed.put(KEY, mark.news(steps.getLast()).stages(stages));
    }

    private Appearance markOf(LookedUp lookup, Map<Address, Appearance> changed) {
        List<Peer> route = lookup.route();
        route.forEach(peer -> meet(peer, changed));
        Appearance mark =
                ofKey(lookup.id()).path(route.stream().map(this::place).toList());
        return lookup.owner().isPresent()
                ? mark.group(LATEST_LOOKUP, Meaning.NOTABLE)
                : mark.wrong("the latest lookup has failed");
    }

    private static Appearance afterHops(Appearance mark, int hops) {
        return mark.group(LATEST_LOOKUP, Meaning.NOTABLE).path(mark.path().subList(0, hops + 1));
    }

    private String reasonForEnd(Peer last, LookedUp lookup) {
        return Optional.ofNullable(members.get(last.id()))
                .flatMap(member -> lookup.owner().flatMap(owner -> fingers.reasonForEnd(member, owner, lookup.id())))
                .map(reason -> ". " + reason)
                .orElse("");
    }

    private static Optional<Peer> successor(Linked member) {
        return member.successors().stream().findFirst();
    }

    private Appearance onRing(Peer member) {
        boolean isNode = place(member).equals(member.address());
        return Appearance.of((isNode ? "id " : member.address().name() + ": ") + label(member.id()))
                .turn(member.id().doubleValue() / circle);
    }

    private String label(BigInteger id) {
        String text = Peer.text(id);
        return text.endsWith("…") && nodes.size() <= FEW ? text.substring(0, DIGITS_AMONG_FEW) + "…" : text;
    }

    private Address place(Peer member) {
        return !hasVirtualMembers
                        || first.computeIfAbsent(member.address(), _ -> member.id())
                                .equals(member.id())
                ? member.address()
                : Address.of("(" + member.id() + ")", 0);
    }
}
