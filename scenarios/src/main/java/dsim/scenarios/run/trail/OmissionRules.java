package dsim.scenarios.run.trail;

import static dsim.scenarios.run.trail.Ranking.BACKGROUND;
import static dsim.scenarios.run.trail.Ranking.DIRECT;
import static dsim.scenarios.run.trail.Ranking.LIKELY;
import static dsim.scenarios.run.trail.Ranking.NEXT;
import static dsim.scenarios.run.trail.Ranking.POSSIBLE;

import dsim.actor.Address;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Proposes what the nodes were waiting for, if a check has failed because something did not happen.
record OmissionRules(Ranking ranking, StepsToFailure steps, Complaint complaint, List<String> values) {

    /// Limits the search in runs with many nodes.
    private static final int CHANNELS_MAX = 200;

    /// A node has sent its last message at a time. A trail has to say so, since it also leaves out messages that were
    /// sent.
    record Silence(long sinceNanos) {}

    void showOmission() {
        for (int i = 0; i < complaint.nodes.size(); i++) {
            showWaiting(complaint.nodes.get(i), (values.isEmpty() ? DIRECT : BACKGROUND) + 2 * i * NEXT);
        }
        showRetries();
    }

    /// Proposes what a node sent and was sent after its last change, and where it still waits.
    private void showWaiting(Address node, int rank) {
        long since = complaint.facts.stream()
                .filter(fact -> fact.node().equals(node))
                .findFirst()
                .or(() -> complaint.facts.stream().findFirst())
                .map(Step::atNanos)
                .orElse(0L);
        List<Step> sent = steps.sentBy(node).stream()
                .filter(step -> step.origin.atNanos() >= since)
                .toList();
        List<Step> later =
                steps.at(node).stream().filter(step -> step.atNanos() >= since).toList();
        silence(node, since).ifPresent(step -> ranking.propose(rank + DIRECT, step));
        for (List<Step> messages :
                List.of(sent, later.stream().filter(Step::isMessage).toList())) {
            ranking.propose(
                    rank + NEXT,
                    StepsToFailure.firstOfEach(
                            ranking.varied(messages.stream()), step -> List.of(step.type(), step.isLost())));
            ranking.propose(rank + LIKELY, ranking.varied(messages.stream()));
        }
        ranking.propose(rank + LIKELY, ranking.varied(sent.reversed().stream()).limit(2));
        ranking.propose(
                rank + DIRECT,
                StepsToFailure.firstOfEach(later.stream().filter(step -> step.is(Kind.DISCONNECT)), Step::type)
                        .limit(2));
        ranking.propose(
                rank + DIRECT,
                later.stream()
                        .filter(step -> step.subject() instanceof ProgramObservation.Exited
                                || step.subject() instanceof ProgramObservation.Raised
                                || (step.subject() instanceof ProgramObservation.Waiting waiting
                                        && !waiting.places().isEmpty())));
    }

    /// Proposes the messages on which any node has got stuck, so that it repeats them to the end, and what that node
    /// has missed since.
    private void showRetries() {
        List<Step> retries = StepsToFailure.firstOfEach(steps.messages.reversed().stream(), Step::channel)
                .filter(last -> last.isRepetition)
                .limit(CHANNELS_MAX)
                .flatMap(last -> steps.sentBy(last.sender()).stream()
                        .filter(step -> step.channel().equals(last.channel()))
                        .skip(1)
                        .filter(step -> !step.isRepetition
                                && step.repetitions > 2
                                && step.subject().equals(last.subject())))
                .sorted(Step.IN_ORDER)
                .limit(2)
                .toList();
        for (Step retry : retries) {
            List<Step> missed = ranking.varied(steps.at(retry.sender()).stream()
                            .filter(step -> step.isLost() && retry.origin.isBefore(step)))
                    .limit(1)
                    .toList();
            int rank = LIKELY - NEXT;
            if (!values.isEmpty()) {
                rank = BACKGROUND;
            } else if (missed.isEmpty()) {
                rank = POSSIBLE;
            }
            ranking.propose(rank, Stream.concat(Stream.of(retry), missed.stream()));
        }
    }

    /// A step at the time of the failure, if a running node has been silent for most of the time since its last change.
    private Optional<Step> silence(Address node, long changeNanos) {
        if (steps.at(node).stream().anyMatch(step -> step.is(Kind.CRASH) && step.end.isEmpty())) {
            return Optional.empty();
        }
        long failureNanos = complaint.failure.atNanos();
        return steps.sentBy(node).reversed().stream()
                .findFirst()
                .map(last -> last.origin.atNanos())
                .filter(last -> last >= changeNanos && last - changeNanos < (failureNanos - changeNanos) / 2)
                .map(last -> new Step(
                        new TraceEvent().set(Kind.OBSERVATION, failureNanos, node, new Silence(last)), Long.MAX_VALUE));
    }
}
