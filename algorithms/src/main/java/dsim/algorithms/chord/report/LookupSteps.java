package dsim.algorithms.chord.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithm.Sentences;
import dsim.algorithms.chord.protocol.ChordConfig;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.algorithms.chord.protocol.ChordObservation.NotJoined;
import dsim.algorithms.chord.protocol.Peer;
import dsim.algorithms.lab.Terms;
import dsim.trace.TraceEvent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The working of an exercise on Chord: each hop of the user's lookups, with the finger that it uses. It leaves out the
/// forming of the ring, and the lab's sample requests.
public final class LookupSteps implements Terms {
    private final ChordConfig config;
    private final ChordTerms terms;
    private final FingerTables fingers;
    private final Map<Peer, Linked> members = new HashMap<>();
    private final Sentences narration;
    private final Map<String, Long> givenIds = new HashMap<>();

    /// The member at which each node's latest lookup began, or else its latest new member.
    private final Map<Address, Peer> origins = new HashMap<>();

    LookupSteps(ChordConfig config, List<Address> nodes) {
        this.config = config;
        this.terms = new ChordTerms(config);
        this.fingers = new FingerTables(config);
        this.narration = new ChordNarration(terms.names()).sentences(this::nameOfHost);
        List<Long> ids = config.placement().ids().orElse(ImmutableList.of());
        for (int i = 0; ids.size() == nodes.size() && i < ids.size(); i++) {
            givenIds.put(nodes.get(i).host(), ids.get(i));
        }
    }

    /// The terms of a run; empty if no group runs Chord.
    public static Optional<Terms> of(List<NodeGroup<?>> groups) {
        List<NodeGroup<?>> ring = groups.stream()
                .filter(group -> group.config() instanceof ChordConfig)
                .toList();
        List<Address> nodes =
                ring.stream().flatMap(group -> group.nodes().stream()).toList();
        return ring.stream().findFirst().map(first -> new LookupSteps((ChordConfig) first.config(), nodes));
    }

    /// The fingers, which follow the events that [#steps] reads.
    FingerTables fingers() {
        return fingers;
    }

    @Override
    public String nameOf(Address node) {
        return nameOfHost(node.host());
    }

    private String nameOfHost(String host) {
        return (terms.hasGivenIds() || terms.isExercise()) && givenIds.containsKey(host)
                ? "node " + givenIds.get(host)
                : host;
    }

    @Override
    public Optional<String> givenIdOf(Address node) {
        return Optional.ofNullable(givenIds.get(node.host())).map(String::valueOf);
    }

    @Override
    public Optional<String> identifierOf(Address node) {
        boolean isShort = config.virtual() == 1
                && (terms.hasGivenIds() || config.format().space().bits() <= RingReport.SHORT_BITS);
        return isShort ? Optional.ofNullable(origins.get(node)).map(Peer::toString) : Optional.empty();
    }

    @Override
    public Optional<List<String>> steps(TraceEvent event) {
        fingers.on(event);
        if (event.subject() instanceof Linked linked && members.put(linked.self(), linked) == null) {
            origins.put(event.node(), linked.self());
        } else if (event.subject() instanceof LookedUp lookup) {
            origins.put(event.node(), lookup.self());
        }
        if (!(event.subject() instanceof ChordObservation)) {
            return Optional.empty();
        } else if (!terms.isExercise()) {
            return terms.hasGivenIds() ? narration.apply(event).map(List::of) : Optional.empty();
        } else if (event.subject() instanceof NotJoined failure) {
            return Optional.of(List.of(nameOf(event.node()) + " cannot join: " + failure.reason()));
        }
        return Optional.of(askedLookup(event)
                .map(lookup -> working(lookup, ((Answered) event.subject()).key()))
                .orElse(List.of()));
    }

    /// The lookup of the exercise that an event answers.
    Optional<LookedUp> askedLookup(TraceEvent event) {
        if (!(event.subject() instanceof Answered request) || !terms.isAsked(request)) {
            return Optional.empty();
        }
        return Optional.ofNullable(origins.get(event.node()))
                .map(origin -> new LookedUp(
                        origin,
                        config.idOf(request.key()),
                        request.answer().owner(),
                        request.answer().path(),
                        request.answer().timeouts()));
    }

    /// One step for the start, one for each hop, and one for the result.
    private List<String> working(LookedUp lookup, String key) {
        String id = Peer.text(lookup.id());
        List<String> steps = new ArrayList<>();
        steps.add("node " + lookup.self() + " looks up key " + key
                + (id.equals(key) ? "" : ", which has the identifier " + id));
        Peer from = lookup.self();
        for (Peer next : lookup.path()) {
            steps.add("hop " + steps.size() + ": from " + from + " to " + next + reasonForHop(from, next, lookup));
            from = next;
        }
        steps.add(lookup.owner()
                .map(owner -> reasonForOwner(lookup, owner) + "node " + owner + " owns key " + key)
                .orElse("the lookup of key " + key + " fails"));
        return steps;
    }

    /// A clause that begins with a comma; empty if the reason is unknown.
    String reasonForHop(Peer from, Peer to, LookedUp lookup) {
        return Optional.ofNullable(members.get(from))
                .flatMap(member -> fingers.reasonForHop(member, to, lookup.id()))
                .map(reason -> ", because " + reason)
                .orElse(lookup.timeouts() > 0 ? ", the closest known member before the key that answers" : "");
    }

    private String reasonForOwner(LookedUp lookup, Peer owner) {
        Peer last = lookup.path().isEmpty() ? lookup.self() : lookup.path().get(lookup.hops() - 1);
        Linked links = members.get(last);
        if (links == null) {
            return "";
        }
        int place = links.successors().indexOf(owner);
        if (last.equals(owner)) {
            return links.predecessor()
                    .map(before ->
                            interval(lookup.id(), before, owner, "between " + owner + "'s predecessor and " + owner))
                    .orElse("");
        } else if (place == 0) {
            return interval(lookup.id(), last, owner, "between " + last + " and its successor");
        }
        return place < 0
                ? ""
                : interval(
                        lookup.id(),
                        links.successors().get(place - 1),
                        owner,
                        "between two of " + last + "'s successors");
    }

    private String interval(BigInteger id, Peer after, Peer upTo, String meaning) {
        return config.format().space().isWithin(id, after.id(), upTo.id())
                ? Peer.text(id) + " lies in (" + after + ", " + upTo + "], " + meaning + ", so "
                : "";
    }
}
