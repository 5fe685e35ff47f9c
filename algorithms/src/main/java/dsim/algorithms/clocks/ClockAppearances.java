package dsim.algorithms.clocks;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Deployment;
import dsim.algorithms.clocks.ClockObservation.ClockRead;
import dsim.algorithms.clocks.ClockObservation.Corrected;
import dsim.algorithms.clocks.ClockObservation.Estimated;
import dsim.algorithms.clocks.TrueClocks.Reading;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Shows how far each clock is from the true time. A live run does not know that, and shows estimates and corrections. */
final class ClockAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private static final long MICRO = 1000;
    private static final long MILLI = 1000 * MICRO;
    private static final long SECOND = 1000 * MILLI;
    private static final long MINUTE = 60 * SECOND;

    private final Set<Address> nodes;
    private final Map<Address, Long> offsets = new LinkedHashMap<>();

    /** The error that fills a node: it grows with the largest one so far, in steps. */
    private long fullNanos = MILLI;

    ClockAppearances(Deployment<?> run) {
        this.nodes = new HashSet<>(run.nodes());
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.CRASH) {
            offsets.remove(node);
        } else if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof CristianMessage.TimeRequest) {
            return step(node, " asks " + event.peer().host() + " for the time");
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof CristianMessage.TimeReply reply) {
            return step(node, " receives the reply T = " + ClockText.timeOfDay(reply.clock()));
        } else if (event.subject() instanceof ClockRead read) {
            Reading reading = TrueClocks.reading(event, read);
            if (reading.isTrueTimeKnown()) {
                return show(node, reading.offsetNanos());
            }
        } else if (event.subject() instanceof Corrected corrected
                && nodes.contains(node)
                && Math.abs(corrected.by().toNanos()) >= MICRO) {
            String by = signed(corrected.by().toNanos());
            Long offset = offsets.get(node);
            Appearance now = offset == null ? Appearance.of("correction " + by) : of(offset);
            return ImmutableMap.of(node, now.news(node.host() + " corrects its clock by " + by));
        } else if (event.subject() instanceof Estimated estimate
                && nodes.contains(node)
                && !offsets.containsKey(node)) {
            return ImmutableMap.of(
                    node,
                    Appearance.of(signed(-estimate.offset().toNanos()) + " ± "
                                    + text(estimate.bound().toNanos()))
                            .pointer(estimate.server()));
        }
        return ImmutableMap.of();
    }

    private ImmutableMap<Address, Appearance> step(Address node, String action) {
        Long offset = offsets.get(node);
        Appearance now = offset == null ? Appearance.of("") : of(offset);
        return nodes.contains(node) ? ImmutableMap.of(node, now.step(node.host() + action)) : ImmutableMap.of();
    }

    private ImmutableMap<Address, Appearance> show(Address node, long offset) {
        offsets.put(node, offset);
        Map<Address, Appearance> changed = new LinkedHashMap<>();
        if (Math.abs(offset) > fullNanos) {
            fullNanos = Math.abs(offset) + Math.abs(offset) / 4;
            offsets.forEach((each, error) -> changed.put(each, of(error)));
        }
        changed.put(node, of(offset));
        return ImmutableMap.copyOf(changed);
    }

    private Appearance of(long offset) {
        return Math.abs(offset) < MICRO
                ? Appearance.of("exact")
                : Appearance.of(signed(offset))
                        .group((offset > 0 ? "ahead of" : "behind") + " the true time")
                        .share((double) Math.abs(offset) / fullNanos);
    }

    private static String signed(long nanos) {
        return (nanos < 0 ? "−" : "+") + text(Math.abs(nanos));
    }

    private static String text(long nanos) {
        if (nanos < SECOND) {
            return Numbers.fixed((double) nanos / MILLI, nanos < 10 * MILLI ? 2 : 1) + "\u00a0ms";
        } else if (nanos < 2 * MINUTE) {
            return Numbers.fixed((double) nanos / SECOND, 3) + "\u00a0s";
        }
        long seconds = (nanos + SECOND / 2) / SECOND;
        return seconds / 60 + "\u00a0min" + (seconds % 60 == 0 ? "" : " " + seconds % 60 + "\u00a0s");
    }
}
