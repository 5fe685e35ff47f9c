package dsim.algorithm.node;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Property;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// The calls of `decide` in one run. A decision counts even if its node crashes later.
final class Decisions implements StateSink {

    private static final int SHOWN_CHARACTERS = 80;

    /// The first decision, and then the first decision that differs from it.
    private final List<TraceEvent> distinct = new ArrayList<>();

    private final Set<Address> deciders = new LinkedHashSet<>();

    /// The running nodes that have not decided.
    private final Set<Address> undecided = new LinkedHashSet<>();

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Property.Decided decision) {
            deciders.add(event.node());
            undecided.remove(event.node());
            boolean isNew = distinct.isEmpty()
                    || (distinct.size() == 1 && !distinct.getFirst().subject().equals(decision));
            if (isNew) {
                distinct.add(event.copy());
            }
        } else if (event.kind() == TraceEvent.Kind.START && !deciders.contains(event.node())) {
            undecided.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            undecided.remove(event.node());
        }
    }

    private boolean agree() {
        return distinct.size() == 1;
    }

    /// The agreed decision as a sentence; empty if there is none.
    String result() {
        if (!agree()) {
            return "";
        }
        String others = "; no decision comes from " + Numbers.counted(undecided.size(), "other running node");
        return explanation() + (undecided.isEmpty() ? "" : others) + ".";
    }

    /// Some node has decided, and all decisions are equal.
    Condition consensus() {
        return about(Decisions::agree);
    }

    /// No two decisions differ.
    Condition agreement() {
        return about(_ -> distinct.size() <= 1).judging("decision", deciders::size);
    }

    private Condition about(Predicate<Decisions> holds) {
        return Condition.reading(
                        this,
                        holds,
                        Decisions::explanation,
                        _ -> distinct.reversed().stream().findFirst().map(TraceEvent::node))
                .quoting(() -> ImmutableList.copyOf(distinct));
    }

    /// Some node has decided, and so has each running node.
    Condition allDecided() {
        return Condition.reading(
                this,
                _ -> !deciders.isEmpty() && undecided.isEmpty(),
                _ -> undecided.isEmpty()
                        ? explanation()
                        : Numbers.counted(undecided.size(), "running node") + " without a decision, such as "
                                + undecided.iterator().next().name(),
                _ -> undecided.stream().findFirst());
    }

    /// Says who has decided what, such as `8 nodes decide 5`.
    String explanation() {
        if (distinct.isEmpty()) {
            return "no node has decided";
        } else if (!agree()) {
            boolean isOneNode =
                    distinct.getFirst().node().equals(distinct.getLast().node());
            return text(distinct.getFirst()) + (isOneNode ? ", but later " : ", but ") + text(distinct.getLast());
        }
        return deciders.size() == 1
                ? text(distinct.getFirst())
                : Numbers.counted(deciders.size(), "node") + " decide " + value(distinct.getFirst());
    }

    private static String text(TraceEvent decision) {
        return decision.node().name() + " decides " + value(decision);
    }

    private static String value(TraceEvent decision) {
        return Ascii.truncate(((Property.Decided) decision.subject()).value(), SHOWN_CHARACTERS, "…");
    }
}
