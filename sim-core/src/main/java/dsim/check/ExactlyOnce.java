package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// See [Property#exactlyOnce]. A member that is paused or has crashed need not have delivered everything, and a
/// restarted member may deliver its messages again. But then that member is no evidence.
final class ExactlyOnce implements Condition, StateSink {

    private record Objection(Address node, Address witness, String text, ImmutableList<TraceEvent> facts) {}

    /// A member that has started.
    private static final class Member {
        final Map<String, Evidence> deliveredSinceStart = new HashMap<>();
        final Set<String> missing = new LinkedHashSet<>();
        Optional<Objection> repetition = Optional.empty();
        boolean hasDeliveredAgain;

        /// The missing messages that first appeared when this member, since its last start, was already delivering
        /// others.
        final Set<String> skipped = new HashSet<>();

        void expect(String message) {
            missing.add(message);
            if (!deliveredSinceStart.isEmpty()) {
                skipped.add(message);
            }
        }

        void onCrash() {
            deliveredSinceStart.clear();
            skipped.clear();
        }

        boolean isComplete() {
            return missing.isEmpty() && !hasDeliveredAgain;
        }
    }

    private final ImmutableSet<Address> nodes;
    private final Set<Address> up = new HashSet<>();
    private final Set<Address> paused = new HashSet<>();
    private final Set<Address> haveCrashed = new HashSet<>();
    private final Map<Evidence.Party, Member> members = new LinkedHashMap<>();
    private final Map<String, Evidence> first = new LinkedHashMap<>();

    ExactlyOnce(ImmutableSet<Address> nodes) {
        this.nodes = nodes;
    }

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        switch (event.kind()) {
            case START -> {
                if (nodes.contains(node) && up.add(node) && !haveCrashed.contains(node)) {
                    join(new Evidence.Party(node, ""));
                }
            }
            case CRASH -> {
                up.remove(node);
                paused.remove(node);
                haveCrashed.add(node);
                membersOn(node::equals).forEach(Member::onCrash);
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

    private Stream<Member> membersOn(Predicate<Address> isSelected) {
        return members.entrySet().stream()
                .filter(each -> isSelected.test(each.getKey().node()))
                .map(Map.Entry::getValue);
    }

    private void join(Evidence.Party process) {
        members.computeIfAbsent(process, _ -> new Member()).missing.addAll(first.keySet());
    }

    /// Threads are known from their first delivery on, and take the place of their node.
    private void onDelivery(Evidence now, String message) {
        if (up.contains(now.node()) && !members.containsKey(now.process())) {
            members.remove(new Evidence.Party(now.node(), ""));
            join(now.process());
        }
        if (first.putIfAbsent(message, now) == null) {
            members.values().forEach(each -> each.expect(message));
        }
        Member member = members.get(now.process());
        if (member != null) {
            member.skipped.remove(message);
            member.hasDeliveredAgain |= !member.missing.remove(message);
            Evidence earlier = member.deliveredSinceStart.putIfAbsent(message, now);
            if (earlier != null && member.repetition.isEmpty()) {
                member.repetition = Optional.of(new Objection(
                        now.node(),
                        now.node(),
                        earlier + " and again " + now.action(),
                        ImmutableList.of(earlier.source(), now.source())));
            }
        }
    }

    private Optional<Objection> objection() {
        for (Map.Entry<Evidence.Party, Member> entry : members.entrySet()) {
            Address node = entry.getKey().node();
            Member member = entry.getValue();
            if (member.repetition.isPresent()) {
                return member.repetition;
            } else if (!member.missing.isEmpty() && !paused.contains(node) && !haveCrashed.contains(node)) {
                Evidence other = Objects.requireNonNull(
                        first.get(member.missing.iterator().next()));
                return Optional.of(new Objection(
                        node,
                        other.node(),
                        other + ", but " + entry.getKey() + " did not",
                        ImmutableList.of(other.source())));
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean holds() {
        return objection().isEmpty();
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(hasEvidence() ? first.size() : 0, "message"));
    }

    /// One member of several shows nothing.
    private boolean hasEvidence() {
        boolean isAlone = nodes.size() == 1 && members.size() == 1;
        return skipping().isEmpty()
                && (isAlone || complete() > 1)
                && membersOn(up::contains).anyMatch(Member::isComplete);
    }

    /// A restarted member that takes part again, but lacks a new message. Nothing shows whether that was sent while it
    /// was down.
    private Optional<Evidence.Party> skipping() {
        return members.entrySet().stream()
                .filter(each -> !each.getValue().skipped.isEmpty())
                .map(Map.Entry::getKey)
                .filter(each -> haveCrashed.contains(each.node()) && !paused.contains(each.node()))
                .findFirst();
    }

    /// The number of members that have delivered every message exactly once.
    private long complete() {
        return members.values().stream().filter(Member::isComplete).count();
    }

    @Override
    public String explanation() {
        return objection()
                .map(Objection::text)
                .or(() -> skipping().map(each -> each + " lacks a message that others delivered after its restart"))
                .orElseGet(() -> first.isEmpty() ? "no delivered message was seen" : deliveries());
    }

    private String deliveries() {
        String noun = members.keySet().stream().allMatch(each -> each.thread().isEmpty()) ? "node" : "thread";
        long excused = membersOn(haveCrashed::contains)
                .filter(member -> !member.isComplete())
                .count();
        long behind = members.size() - complete() - excused;
        boolean haveStayedUp = membersOn(haveCrashed::contains).noneMatch(Member::isComplete);
        return Numbers.counted(complete(), noun) + (haveStayedUp ? " stayed up and" : "") + " delivered "
                + Numbers.counted(first.size(), "message") + " once"
                + (behind == 0 ? "" : ", and " + Numbers.counted(behind, "paused " + noun) + " did not")
                + (excused == 0
                        ? ""
                        : "; " + Numbers.counted(excused, noun)
                                + " missed or repeated messages after a crash, which is not judged");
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
        if (skipping().isPresent()) {
            return "Let a restarted node catch up, or let crashed nodes stay down";
        }
        return first.isEmpty()
                ? "Send a message, and make sure that the nodes report its delivery"
                : "Keep two nodes up, and end their pauses before the run ends";
    }

    @Override
    public ImmutableList<TraceEvent> facts() {
        return objection().map(Objection::facts).orElse(ImmutableList.of());
    }
}
