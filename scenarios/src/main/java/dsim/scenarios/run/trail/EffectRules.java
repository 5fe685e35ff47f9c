package dsim.scenarios.run.trail;

import static dsim.scenarios.run.trail.Ranking.LIKELY;
import static dsim.scenarios.run.trail.Ranking.NEXT;
import static dsim.scenarios.run.trail.Ranking.POSSIBLE;

import dsim.sim.socket.ConnectionSink.Incident;
import dsim.trace.TraceEvent.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Proposes what each fault did: the last message before it, what it lost, delayed, closed or blocked, and the first
/// message after it.
record EffectRules(Ranking ranking, StepsToFailure steps, Faults faults) {

    /// If a run has no more faults than this, as after shrinking, all of them are likely to matter.
    private static final int FEW_FAULTS = 3;

    /// Of many faults, only the faults count that other rules have connected with the failure.
    void showEffects() {
        List<Step> chosen = faults.all.reversed().stream()
                .filter(fault -> faults.all.size() <= FEW_FAULTS
                        || ranking.rankOf(fault) < POSSIBLE
                        || Faults.hitsOneMessage(fault))
                .sorted(Comparator.comparingInt(ranking::rankOf))
                .limit(FEW_FAULTS)
                .toList();
        for (int i = 0; i < chosen.size(); i++) {
            showEffect(chosen.get(i), LIKELY - NEXT + i * NEXT);
        }
    }

    private void showEffect(Step fault, int rank) {
        ranking.propose(rank, fault);
        List<Step> hit = steps.all.stream()
                .filter(step -> Faults.hasDisturbed(fault, step))
                .toList();
        List<Step> messages = mostTelling(hit);
        // An attempt to connect that was only delayed matters less than a connection that has failed.
        Stream<Step> connection = hit.stream()
                .filter(step -> step.is(Kind.DISCONNECT))
                .sorted(Comparator.comparing((Step step) -> step.subject() == Incident.UNANSWERED)
                        .thenComparingInt(ranking::distance))
                .limit(1);
        ranking.propose(rank, Stream.concat(messages.stream().limit(1), connection));
        ranking.propose(rank + 3 * NEXT, messages.stream().skip(1));
        messages.stream()
                .limit(1)
                .flatMap(answer -> steps.request(answer).stream())
                .forEach(request -> showRetry(request, rank + NEXT));

        List<Step> sent = steps.messages.stream()
                .filter(step -> Faults.isOnLinkOf(fault, step)
                        && !Faults.hasDisturbed(fault, step)
                        && ranking.isInformative(step))
                .sorted(Comparator.comparing(step -> step.origin, Step.IN_ORDER))
                .toList();
        Stream<Step> before = sent.reversed().stream().filter(step -> step.origin.isBefore(fault));
        Stream<Step> after = sent.stream().filter(step -> step.origin.atNanos() >= Faults.endOf(fault));
        ranking.propose(rank + NEXT, after.limit(1));
        ranking.propose(rank + 2 * NEXT, before.limit(1));
    }

    /// A loss matters from the first message on, but a delay matters most for the message that arrives last.
    private List<Step> mostTelling(List<Step> hit) {
        List<Step> missing = hit.stream().filter(step -> step.is(Kind.SEND)).toList();
        return ranking.varied(
                        (missing.isEmpty() ? hit.reversed() : missing).stream().filter(Step::isMessage))
                .limit(2)
                .toList();
    }

    /// Proposes a request whose answer a fault has disturbed, and the first repetition of that request.
    private void showRetry(Step request, int rank) {
        ranking.propose(
                rank,
                steps.at(request.node()).stream()
                        .filter(step -> !step.isBefore(request)
                                && step.sender().equals(request.sender())
                                && step.subject().equals(request.subject()))
                        .limit(2));
    }
}
