package dsim.algorithms.clocks.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Deployment;
import dsim.algorithms.clocks.history.ClockText;
import dsim.algorithms.clocks.history.SlaveNames;
import dsim.algorithms.clocks.history.TrueClocks;
import dsim.algorithms.clocks.history.TrueClocks.Reading;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.OffsetSeen;
import dsim.algorithms.clocks.protocol.CourseMaster;
import dsim.trace.TraceEvent;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Shows how far each clock is from the true time. A live run does not know that, and shows estimates and corrections. */
public final class ClockAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private static final long MICRO = 1000;
    private static final long MILLI = 1000 * MICRO;

    private final Set<Address> nodes;
    private final boolean isCourseMaster;
    private final SlaveNames names = new SlaveNames();
    private final Map<Address, Long> offsets = new LinkedHashMap<>();

    /** The error that fills a node: it grows with the largest one so far, in steps. */
    private long fullNanos = MILLI;

    public ClockAppearances(Deployment<?> run) {
        this.nodes = new HashSet<>(run.nodes());
        this.isCourseMaster = run.config() instanceof CourseMaster.Config;
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        names.on(event);
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.CRASH) {
            offsets.remove(node);
        } else if (event.subject() instanceof ClockRead read) {
            Reading reading = TrueClocks.reading(event, read);
            if (reading.isTrueTimeKnown()) {
                return show(node, reading.offsetNanos());
            }
        } else if (event.subject() instanceof Corrected corrected
                && nodes.contains(node)
                && Math.abs(corrected.by().toNanos()) >= MICRO) {
            String by = ClockText.roundedWithSign(corrected.by().toNanos());
            Long offset = offsets.get(node);
            Appearance now = offset == null ? Appearance.of("correction " + by) : of(offset);
            String news = node.host() + " corrects its clock by " + by;
            return ImmutableMap.of(
                    node, now.news(news).caption(news + (isCourseMaster ? ", the average difference" : "")));
        } else if (event.subject() instanceof OffsetSeen seen && nodes.contains(node) && offsets.containsKey(node)) {
            String caption = node.host() + " sees that " + names.of(seen.node()).name() + " is "
                    + ClockText.ahead(seen.offset().toNanos());
            return ImmutableMap.of(node, lookOf(node).caption(caption));
        } else if (event.subject() instanceof Estimated estimate
                && nodes.contains(node)
                && !offsets.containsKey(node)) {
            return ImmutableMap.of(
                    node,
                    Appearance.of(ClockText.roundedWithSign(-estimate.offset().toNanos()) + " ± "
                                    + ClockText.rounded(estimate.bound().toNanos()))
                            .pointer(estimate.server()));
        }
        return ImmutableMap.of();
    }

    /** The time on a node's clock, judging by its latest reading. It is empty in a live run. */
    Optional<Instant> clockOf(Address node, long timeNanos) {
        return Optional.ofNullable(offsets.get(node)).map(offset -> TraceEvent.EPOCH.plusNanos(timeNanos + offset));
    }

    Appearance lookOf(Address node) {
        Long offset = offsets.get(node);
        return offset == null ? Appearance.of("") : of(offset);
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
                : Appearance.of(ClockText.roundedWithSign(offset))
                        .group((offset > 0 ? "ahead of" : "behind") + " the true time")
                        .share((double) Math.abs(offset) / fullNanos);
    }
}
