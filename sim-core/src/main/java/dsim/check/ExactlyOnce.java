package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** See {@link Property#exactlyOnce}. A paused member need not have delivered everything yet. */
final class ExactlyOnce implements Condition {

    private record Objection(Address node, Address witness, String text) {}

    /** A member that has started and never crashed. */
    private static final class Member {
        final Map<String, Evidence> delivered = new HashMap<>();
        final Set<String> missing = new LinkedHashSet<>();
        Optional<String> repetition = Optional.empty();
        boolean isPaused;
    }

    private final Set<Address> notStarted;
    private final Map<Address, Member> members = new LinkedHashMap<>();
    private final Map<String, Evidence> first = new LinkedHashMap<>();

    ExactlyOnce(ImmutableSet<Address> members) {
        this.notStarted = new HashSet<>(members);
    }

    @Override
    public void on(TraceEvent event) {
        Member member = members.get(event.node());
        if (event.subject() instanceof Property.Delivered delivered) {
            onDelivery(new Evidence(event, delivered), delivered.message());
        } else if (event.kind() == TraceEvent.Kind.START && notStarted.remove(event.node())) {
            members.computeIfAbsent(event.node(), node -> new Member()).missing.addAll(first.keySet());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            members.remove(event.node());
        } else if (member != null
                && (event.kind() == TraceEvent.Kind.PAUSE || event.kind() == TraceEvent.Kind.RESUME)) {
            member.isPaused = event.kind() == TraceEvent.Kind.PAUSE;
        }
    }

    private void onDelivery(Evidence now, String message) {
        if (first.putIfAbsent(message, now) == null) {
            members.values().forEach(each -> each.missing.add(message));
        }
        Member member = members.get(now.node());
        if (member != null) {
            member.missing.remove(message);
            Evidence earlier = member.delivered.putIfAbsent(message, now);
            if (earlier != null && member.repetition.isEmpty()) {
                member.repetition = Optional.of(earlier + " and again " + now.action());
            }
        }
    }

    private Optional<Objection> objection() {
        for (Map.Entry<Address, Member> entry : members.entrySet()) {
            Address node = entry.getKey();
            Member member = entry.getValue();
            if (member.repetition.isPresent()) {
                return Optional.of(new Objection(node, node, member.repetition.get()));
            } else if (!member.missing.isEmpty() && !member.isPaused) {
                Evidence other = Objects.requireNonNull(
                        first.get(member.missing.iterator().next()));
                return Optional.of(new Objection(node, other.node(), other + ", but " + node.host() + " did not"));
            }
        }
        return Optional.empty();
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    @Override
    public boolean holds() {
        return objection().isEmpty();
    }

    @Override
    public boolean isVacuous() {
        return first.isEmpty();
    }

    @Override
    public String explanation() {
        return objection()
                .map(Objection::text)
                .orElseGet(() -> first.isEmpty()
                        ? "no delivered message was seen"
                        : Numbers.counted(members.size(), "node") + " stayed up and delivered "
                                + Numbers.counted(first.size(), "message") + " once");
    }

    @Override
    public Address node() {
        return objection().map(Objection::node).orElse(TraceEvent.noNode());
    }

    @Override
    public ImmutableList<Address> involved() {
        return objection().map(each -> ImmutableList.of(each.witness)).orElse(ImmutableList.of());
    }
}
