package dsim.algorithms.chord.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.chord.history.FingerSpan;
import dsim.algorithms.chord.protocol.ChordConfig;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.IdSpace;
import dsim.algorithms.chord.protocol.Peer;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Table;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Shows the fingers of members as textbooks do: finger i is the first known member at or after its start, id + 2^(i −
/// 1).
final class FingerTables implements StateSink {

    private final ChordConfig config;
    private final MemberNames names;
    private final Map<Peer, ImmutableList<Peer>> reported = new HashMap<>();

    FingerTables(ChordConfig config) {
        this.config = config;
        this.names = new ChordTerms(config).names();
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Fingers changed) {
            reported.put(changed.self(), changed.fingers());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            reported.keySet().removeIf(member -> member.address().equals(event.node()));
        }
    }

    /// The other members among the fingers of a member, the closest first.
    ImmutableList<Peer> fingersOf(Peer member) {
        return reported.getOrDefault(member, ImmutableList.of());
    }

    Table of(Linked member) {
        return table(member, "Finger table of " + names.withId(member.self()), "finger");
    }

    /// Says why a lookup goes on from a member to the next. It is empty if the member's table does not explain the hop:
    /// a closer finger may have been silent, or the table may have changed during the lookup.
    Optional<String> reasonForHop(Linked member, Peer next, BigInteger key) {
        IdSpace space = config.format().space();
        List<FingerSpan> spans = spans(member).stream()
                .filter(span -> !span.finger().equals(member.self()))
                .toList();
        if (!space.isBetween(next.id(), member.self().id(), key)
                || spans.stream().anyMatch(span -> space.isBetween(span.finger().id(), next.id(), key))) {
            return Optional.empty();
        }
        for (int i = 0; i < spans.size(); i++) {
            FingerSpan span = spans.get(i);
            if (span.finger().equals(next)) {
                String beyond = i + 1 == spans.size()
                        ? ""
                        : "; finger " + (span.end() + 1) + " is already at "
                                + spans.get(i + 1).finger();
                return Optional.of("finger " + span.end() + " is the last finger before the key" + beyond);
            }
        }
        return member.successors().contains(next)
                ? Optional.of("this successor precedes the key more closely than any finger")
                : Optional.empty();
    }

    /// Says why a lookup ends at a member before the owner's predecessor; empty if the member's successors do not
    /// explain that.
    Optional<String> reasonForEnd(Linked member, Peer owner, BigInteger key) {
        int place = member.successors().indexOf(owner);
        return place < 1
                ? Optional.empty()
                : Optional.of(member.successors().get(place - 1))
                        .filter(before -> config.format().space().isWithin(key, before.id(), owner.id()))
                        .map(before -> "The key lies between " + names.of(member.self()) + "'s successors " + before
                                + " and " + owner);
    }

    /// The same table without a title.
    Answer brief(Linked member) {
        return Answer.of()
                .showing(table(
                        member,
                        "",
                        "finger of " + (names == MemberNames.BY_ID ? member.self() : names.withId(member.self()))));
    }

    private List<FingerSpan> spans(Linked member) {
        Peer self = member.self();
        IdSpace space = config.format().space();
        List<Peer> known = new ArrayList<>(fingersOf(self));
        known.add(self);
        member.successors().stream().limit(1).forEach(known::add); // it is not reported if it is the only finger
        known.sort(Comparator.comparing(Peer::id));
        List<FingerSpan> spans = new ArrayList<>();
        int first = 0;
        while (first < space.bits()) {
            Peer finger = space.owner(space.fingerStart(self.id(), first), known);
            int reach = space.distance(self.id(), finger.id()).bitLength();
            int end = reach > first ? reach : space.bits();
            spans.add(new FingerSpan(first, end, finger));
            first = end;
        }
        return spans;
    }

    /// Whether a member knows that it owns the start of a span. If not, a finger that points at the member itself is
    /// unfilled.
    private boolean ownsStart(Linked member, FingerSpan span) {
        Peer self = member.self();
        IdSpace space = config.format().space();
        return member.predecessor()
                .map(before -> space.isWithin(space.fingerStart(self.id(), span.first()), before.id(), self.id()))
                .orElse(member.successors().equals(List.of(self)));
    }

    /// Each span has one row, because most of 160 fingers are the successor. If identifiers are long, a row shows only
    /// its first start.
    private Table table(Linked member, String title, String heading) {
        Peer self = member.self();
        IdSpace space = config.format().space();
        Table.Builder table = Table.titled(
                "fingers",
                title,
                Column.words("finger", heading),
                Column.words("start", ""),
                Column.words("", "start"),
                Column.words("id", ""),
                Column.words("", "member"),
                Column.words("address", ""),
                Column.words("", names == MemberNames.BY_ID ? "" : "address"));
        for (FingerSpan span : spans(member)) {
            Peer finger = span.finger();
            String starts = IntStream.range(
                            span.first(), space.bits() <= RingReport.SHORT_BITS ? span.end() : span.first() + 1)
                    .mapToObj(k -> Peer.text(space.fingerStart(self.id(), k)))
                    .collect(Collectors.joining(", "));
            String address =
                    finger.equals(self) ? "this node" : finger.address().name();
            boolean isKnown = !finger.equals(self) || ownsStart(member, span);
            table.row(
                    span.numbers(),
                    Peer.text(space.fingerStart(self.id(), span.first())),
                    starts,
                    finger.toString(),
                    isKnown ? finger.toString() : "?",
                    address,
                    isKnown ? address : "not known");
        }
        return table.build();
    }
}
