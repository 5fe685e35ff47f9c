package dsim.algorithms.clocks.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Deployment;
import dsim.algorithm.Sketch;
import dsim.algorithms.clocks.history.ClockText;
import dsim.algorithms.clocks.history.Estimates;
import dsim.algorithms.clocks.history.Estimates.Exchange;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.wire.CristianMessage;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;

/// Adds Cristian's exchanges to [ClockAppearances], and sketches the exchange that each client uses for its first
/// correction.
public final class CristianAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private final ClockAppearances clocks;
    private final Set<Address> clients;

    public CristianAppearances(Deployment<?> run) {
        this.clocks = new ClockAppearances(run);
        this.clients = new HashSet<>(run.nodes());
    }

    @Override
    public Map<Address, Appearance> apply(TraceEvent event) {
        Map<Address, Appearance> changed = clocks.apply(event);
        Address node = event.node();
        if (!clients.contains(node)) {
            return changed;
        }
        Appearance now = changed.getOrDefault(node, clocks.lookOf(node));
        if (clocks.terms().isExercise()) {
            return event.subject() instanceof Corrected
                    ? ImmutableMap.of(node, now.stages(working(node, now)))
                    : changed;
        } else if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof CristianMessage.TimeRequest) {
            return ImmutableMap.of(
                    node, now.step(node.host() + " asks " + event.peer().host() + " for the time"));
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof CristianMessage.TimeReply reply) {
            return ImmutableMap.of(
                    node, now.step(node.host() + " receives the reply T = " + ClockText.shortTime(reply.clock())));
        } else if (event.subject() instanceof Estimated estimate) {
            return ImmutableMap.of(node, onEstimate(event, estimate, now));
        } else if (event.subject() instanceof Corrected corrected) {
            return ImmutableMap.of(node, onCorrection(node, corrected, now));
        }
        return changed;
    }

    /// Sketches the steps of an exercise that lead up to a client's result.
    private List<Appearance> working(Address client, Appearance now) {
        List<String> steps = clocks.latestSteps();
        if (steps.size() < 2) {
            return List.of();
        }
        Exchange used = clocks.history().estimates().fastestUsed().orElseThrow();
        CristianWorking working = clocks.steps().cristian();
        double arrival = assumedArrival(used);
        double accuracy = share(used, Math.max(0, working.accuracyNanos(Map.entry(client, used))));
        Sketch.Span last =
                new Sketch.Span(arrival - accuracy, arrival + accuracy, working.accuracy(Map.entry(client, used)));
        Sketch.RoundTrip trip = roundTrip(
                client.host(), used, ClockText.reading(used.estimate().serverClock()), clocks.terms()::span, last);
        return stages(trip, steps, now);
    }

    private static Appearance onEstimate(TraceEvent event, Estimated estimate, Appearance now) {
        return now.caption(event.node().host() + " measures a round trip (RTT) of "
                + ClockText.rounded(estimate.roundTrip().toNanos()) + ", and estimates that "
                + estimate.server().name() + " is "
                + ClockText.ahead(estimate.offset().toNanos()));
    }

    private Appearance onCorrection(Address client, Corrected corrected, Appearance now) {
        Estimates estimates = clocks.history().estimates();
        boolean isFirst = !clocks.history().clocks().isCorrectedAgain(client);
        Optional<Exchange> explained = isFirst ? estimates.fastestUsed() : Optional.empty();
        List<Appearance> stages = explained
                .map(used -> explain(client.host(), used, estimates.usedCount(), now))
                .orElse(List.of());
        return now.stages(stages)
                .caption(client.host() + " corrects its clock by "
                        + ClockText.roundedWithSign(corrected.by().toNanos())
                        + ", the difference between T + RTT/2 and its own clock at the fastest reply");
    }

    private static List<Appearance> explain(String client, Exchange used, int tries, Appearance now) {
        String trip = "RTT = " + ClockText.rounded(used.tripNanos());
        String half = CristianWorking.nameOfAdded(used);
        List<String> captions = List.of(
                client
                        + (tries == 1
                                ? " uses its only exchange: "
                                : " uses the fastest of its " + tries
                                        + " exchanges, which leaves the least room for error: ")
                        + trip,
                client
                        + " cannot measure one direction alone, so it assumes that the reply took half of the round trip: T + "
                        + half + " ≈ " + ClockText.shortTime(used.result()),
                errorCaption(used));
        String time = ClockText.shortTime(used.estimate().serverClock());
        return stages(
                roundTrip(client, used, time, ClockText::rounded, errorSpan(used, assumedArrival(used))),
                captions,
                now);
    }

    /// The sketch of an exchange with three spans: the round trip, the time that the client adds, and a last span.
    private static Sketch.RoundTrip roundTrip(
            String client, Exchange used, String time, LongFunction<String> length, Sketch.Span last) {
        String added = CristianWorking.nameOfAdded(used) + " = " + length.apply(used.addedNanos());
        return new Sketch.RoundTrip(
                client,
                used.estimate().server().name(),
                answeredAt(used),
                "T = " + time,
                ImmutableList.of(
                        new Sketch.Span(0, 1, "RTT = " + length.apply(used.tripNanos())),
                        new Sketch.Span(answeredAt(used), assumedArrival(used), added),
                        last));
    }

    /// Each stage adds one span of a sketch.
    private static List<Appearance> stages(Sketch.RoundTrip trip, List<String> captions, Appearance now) {
        List<Appearance> stages = new ArrayList<>();
        for (int i = 0; i < trip.spans().size(); i++) {
            stages.add(now.news(captions.get(i))
                    .sketch(new Sketch.RoundTrip(
                            trip.client(),
                            trip.server(),
                            trip.answeredAt(),
                            trip.answer(),
                            trip.spans().subList(0, i + 1))));
        }
        return stages;
    }

    private static double answeredAt(Exchange used) {
        return 1 - share(used, used.replyNanos().orElse(used.addedNanos()));
    }

    private static double assumedArrival(Exchange used) {
        return answeredAt(used) + share(used, used.addedNanos());
    }

    private static Sketch.Span errorSpan(Exchange used, double assumedArrival) {
        long bound = used.estimate().bound().toNanos();
        return used.replyNanos()
                .map(reply -> new Sketch.Span(
                        1, assumedArrival, "error = " + ClockText.roundedWithSign(used.addedNanos() - reply)))
                .orElse(new Sketch.Span(
                        1 - share(used, bound), 1 + share(used, bound), "error within ±" + ClockText.rounded(bound)));
    }

    private static String errorCaption(Exchange used) {
        return used.replyNanos()
                .map(reply -> "the reply really took " + ClockText.rounded(reply)
                        + ", so the remaining error against the server is "
                        + ClockText.rounded(used.addedNanos()) + " − " + ClockText.rounded(reply) + " ≈ "
                        + ClockText.roundedWithSign(used.addedNanos() - reply))
                .orElse("the reply's real delay is unknown, so the remaining error may be up to "
                        + ClockText.rounded(used.estimate().bound().toNanos()));
    }

    /// A length of time as a share of the round trip.
    private static double share(Exchange used, long nanos) {
        return (double) nanos / Math.max(1, used.tripNanos());
    }
}
