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

/** See {@link Property#exactlyOnce}. A paused member need not have delivered everything yet, but then it is no evidence. */
final class ExactlyOnce implements Condition {

    private record Objection(Address node, Address witness, String text) {}

    /** A member that has started and never crashed. */
    private static final class Member {
        final Map<String, Evidence> delivered = new HashMap<>();
        final Set<String> missing = new LinkedHashSet<>();
        Optional<String> repetition = Optional.empty();
    }

    private final Set<Address> notStarted;
    private final Set<Address> up = new HashSet<>();
    private final Set<Address> paused = new HashSet<>();
    private final Map<Evidence.Party, Member> members = new LinkedHashMap<>();
    private final Map<String, Evidence> first = new LinkedHashMap<>();
    private final Set<Evidence.Party> haveDelivered = new HashSet<>();
    private final boolean hasSeveralMembers;

    ExactlyOnce(ImmutableSet<Address> members) {
        this.notStarted = new HashSet<>(members);
        this.hasSeveralMembers = members.size() > 1;
    }

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        switch (event.kind()) {
            case START -> {
                if (notStarted.remove(node)) {
                    up.add(node);
                    join(new Evidence.Party(node, ""));
                }
            }
            case CRASH -> {
                up.remove(node);
                members.keySet().removeIf(process -> process.node().equals(node));
            }
            case PAUSE -> paused.add(node);
            case RESUME -> paused.remove(node);
            default ->
                Evidence.in(event).ifPresent(now -> {
                    if (now.event() instanceof Property.Delivered delivered) {
                        onDelivery(now, delivered.message());
                    }
                });
        }
    }

    private void join(Evidence.Party process) {
        members.computeIfAbsent(process, any -> new Member()).missing.addAll(first.keySet());
    }

    /** Threads are known from their first delivery on, and take the place of their node. */
    private void onDelivery(Evidence now, String message) {
        haveDelivered.add(now.process());
        if (up.contains(now.node()) && !members.containsKey(now.process())) {
            members.remove(new Evidence.Party(now.node(), ""));
            join(now.process());
        }
        if (first.putIfAbsent(message, now) == null) {
            members.values().forEach(each -> each.missing.add(message));
        }
        Member member = members.get(now.process());
        if (member != null) {
            member.missing.remove(message);
            Evidence earlier = member.delivered.putIfAbsent(message, now);
            if (earlier != null && member.repetition.isEmpty()) {
                member.repetition = Optional.of(earlier + " and again " + now.action());
            }
        }
    }

    private Optional<Objection> objection() {
        for (Map.Entry<Evidence.Party, Member> entry : members.entrySet()) {
            Address node = entry.getKey().node();
            Member member = entry.getValue();
            if (member.repetition.isPresent()) {
                return Optional.of(new Objection(node, node, member.repetition.get()));
            } else if (!member.missing.isEmpty() && !paused.contains(node)) {
                Evidence other = Objects.requireNonNull(
                        first.get(member.missing.iterator().next()));
                return Optional.of(new Objection(node, other.node(), other + ", but " + entry.getKey() + " did not"));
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
    public Optional<Judged> judged() {
        return Optional.of(new Judged(hasEvidence() ? first.size() : 0, "message"));
    }

    /** One member of several shows nothing, unless it can be compared with a member that delivered before its crash. */
    private boolean hasEvidence() {
        long complete = complete();
        return complete > 1
                || (complete == 1 && members.size() == 1 && (!hasSeveralMembers || haveDelivered.size() > 1));
    }

    /** The number of members that have delivered every message. */
    private long complete() {
        return members.values().stream()
                .filter(member -> member.missing.isEmpty())
                .count();
    }

    @Override
    public String explanation() {
        return objection()
                .map(Objection::text)
                .orElseGet(() -> first.isEmpty() ? "no delivered message was seen" : deliveries());
    }

    private String deliveries() {
        String noun = members.size() > up.size() ? "thread" : "node";
        long behind = members.size() - complete();
        return Numbers.counted(complete(), noun) + " stayed up and delivered "
                + Numbers.counted(first.size(), "message") + " once"
                + (behind == 0 ? "" : ", and " + Numbers.counted(behind, "paused " + noun) + " did not");
    }

    @Override
    public Address node() {
        return objection().map(Objection::node).orElse(TraceEvent.noNode());
    }

    @Override
    public ImmutableList<Address> involved() {
        return objection().map(each -> ImmutableList.of(each.witness)).orElse(ImmutableList.of());
    }

    @Override
    public String advice() {
        return first.isEmpty()
                ? "Send a message, and make sure that the nodes report its delivery"
                : "Keep two nodes up, and end their pauses before the run ends";
    }
}
