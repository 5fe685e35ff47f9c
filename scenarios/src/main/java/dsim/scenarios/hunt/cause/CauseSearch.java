package dsim.scenarios.hunt.cause;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.check.Verdict;
import dsim.network.Latency;
import dsim.scenarios.hunt.Failure;
import dsim.scenarios.hunt.shrink.BrokenAssumptions;
import dsim.scenarios.hunt.shrink.ListMinimizer;
import dsim.scenarios.hunt.shrink.SentMessages;
import dsim.scenarios.hunt.shrink.SingleMessages;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.trail.Causes;
import dsim.scenarios.run.trail.Disturbance;
import dsim.scenarios.run.trail.Disturbance.Noise;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Finds the causes of a failed or vacuous run by experiment. It leaves out faults as long as the [Symptom] stays, and
/// then tries to replace random loss by single lost messages. Users' programs are never rerun, because they are slow.
///
/// If either of two disturbances is enough, the search tends to keep the later entry, which is the fault that the user
/// has added.
///
/// If the user has shortened the run, the first rerun tries the planned length. In each other rerun, the nodes, the
/// seed and the end stay the same, and a fault on a role such as `leader` hits the same node again. If the user has
/// changed the latency of a shipped scenario, one more rerun tries the shipped latency.
final class CauseSearch {

    /// More lost messages than this tell a reader no more than "the random loss".
    private static final int MESSAGES_MAX = 4;

    private final RunResult run;
    private final Symptom symptom;
    private final Optional<Verdict> check;
    private final Reruns reruns;
    private final Supplier<List<Disturbance>> lost = Suppliers.memoize(this::lostMessages);

    /// A fault that had no effect stays in every rerun.
    private final List<Disturbance> fixed;

    CauseSearch(RunResult run, Symptom symptom, List<? extends TraceSink> listeners) {
        this.run = run;
        this.symptom = symptom;
        this.check = symptom instanceof Symptom.OfCheck of ? Optional.of(of.verdict()) : Optional.empty();
        this.fixed =
                symptom instanceof Symptom.IdleFault idle ? List.of(new Disturbance.OfFault(idle.fault())) : List.of();
        this.reruns = new Reruns(run, listeners);
    }

    /// Searches for the causes.
    ///
    /// @param shipped the latency of the shipped scenario of the same name; another latency is a further suspect
    /// @param planned the whole scenario, if the user has chosen the end of the run
    Causes causes(Optional<Latency> shipped, Optional<Scenario> planned) {
        OptionalLong passesAt = planned.map(this::passingEnd).orElseGet(OptionalLong::empty);
        List<Disturbance> suspects = new ArrayList<>(passesAt.isPresent() ? List.of() : reruns.disturbances());
        suspects.removeIf(suspect -> fixed.contains(suspect) || !precedesFailure(suspect));
        Optional<ImmutableList<Disturbance>> found =
                run.scenario().hasPrograms() || passesAt.isPresent() ? Optional.empty() : search(suspects);
        if (found.isEmpty()) {
            return new Causes(
                    check,
                    passesAt,
                    found,
                    ImmutableList.copyOf(suspects),
                    Optional.empty(),
                    /* needsLatency= */ false,
                    Optional.empty(),
                    reruns.count());
        }
        List<Disturbance> enough = found.get();
        boolean hasLostMessages = !suspects.containsAll(enough);
        suspects.removeIf(suspect -> enough.contains(suspect) || (hasLostMessages && suspect == Noise.LOSS));
        boolean needsLatency =
                shipped.filter(latency -> passesWith(enough, latency)).isPresent();
        return new Causes(
                check,
                passesAt,
                found,
                ImmutableList.copyOf(suspects),
                otherVerdict(enough),
                needsLatency,
                brokenAssumption(enough),
                reruns.count());
    }

    /// The end of the planned run, if that run is longer, and passes a check that only the earlier end has kept from
    /// passing.
    private OptionalLong passingEnd(Scenario planned) {
        if (!(symptom instanceof Symptom.OfCheck open)
                || !run.mayChangeLater(open.verdict())
                || planned.hasPrograms()
                || !planned.stop().mayOutlast(Duration.ofNanos(run.virtualNanos()))) {
            return OptionalLong.empty();
        }
        return reruns.run(planned).filter(open::passesIn).stream()
                .mapToLong(RunResult::virtualNanos)
                .filter(endNanos -> endNanos > run.virtualNanos())
                .findFirst();
    }

    private Optional<Causes.Assumption> brokenAssumption(List<Disturbance> causes) {
        if (!(symptom instanceof Symptom.OfCheck failed) || failed.verdict().holds()) {
            return Optional.empty();
        }
        RunResult rerun = rerunWith(causes).orElseThrow();
        return BrokenAssumptions.byCauses(causes, rerun, Failure.at(failed.position(), rerun));
    }

    /// Any failure of the same check takes the fewest reruns to find. If that failure is about other nodes, the
    /// remaining reruns look for the original failure. Its causes may include faults that only decide which node fails,
    /// so they are reduced once more.
    private Optional<ImmutableList<Disturbance>> search(List<Disturbance> suspects) {
        Optional<ImmutableList<Disturbance>> any = narrowed(suspects, this::isEnough);
        if (any.flatMap(this::otherVerdict).isEmpty()) {
            return any;
        }
        return narrowed(suspects, some -> isEnough(some) && otherVerdict(some).isEmpty())
                .flatMap(exact -> fewest(exact, this::isEnough))
                .or(() -> any);
    }

    private Optional<ImmutableList<Disturbance>> narrowed(
            List<Disturbance> suspects, Predicate<ImmutableList<Disturbance>> isEnough) {
        return fewest(suspects, isEnough)
                .map(found -> withSingleMessages(found, isEnough).orElse(found));
    }

    private boolean passesWith(List<Disturbance> causes, Latency other) {
        if (!(symptom instanceof Symptom.OfCheck failed)
                || other.equals(run.scenario().network().base().latency())) {
            return false;
        }
        return reruns.with(causes, other).filter(failed::passesIn).isPresent();
    }

    private boolean precedesFailure(Disturbance suspect) {
        return !(suspect instanceof Disturbance.OfFault fault)
                || fault.line().armedAtNanos().orElse(Long.MAX_VALUE) <= failureNanos();
    }

    /// The time from which nothing can change the symptom. A crash has its effect at once, or never.
    private long failureNanos() {
        if (symptom instanceof Symptom.IdleFault idle
                && idle.fault().entry().fault().kind().takesDown()) {
            return idle.fault().armedAtNanos().orElse(run.virtualNanos());
        }
        return check.filter(verdict -> !verdict.holds()).map(Verdict::atNanos).orElse(run.virtualNanos());
    }

    /// A part of the suspects that is enough, and from which no suspect can be left out; empty if the reruns have shown
    /// no such part.
    private Optional<ImmutableList<Disturbance>> fewest(
            List<Disturbance> suspects, Predicate<ImmutableList<Disturbance>> isEnough) {
        ImmutableList<Disturbance> fewest = ListMinimizer.minimal(suspects, isEnough);
        return isEnough.test(fewest) && !reruns.hasGivenUp() ? Optional.of(fewest) : Optional.empty();
    }

    /// Replaces random loss by a few datagrams that the original run has lost. TCP repeats what is lost, so it offers
    /// no messages.
    private Optional<ImmutableList<Disturbance>> withSingleMessages(
            List<Disturbance> causes, Predicate<ImmutableList<Disturbance>> isEnough) {
        List<Disturbance> others = new ArrayList<>(causes);
        if (!others.remove(Noise.LOSS)) {
            return Optional.empty();
        }
        return SingleMessages.fewest(lost.get(), some -> isEnough.test(both(others, some)), MESSAGES_MAX)
                .flatMap(few -> fewest(both(others, few), isEnough));
    }

    private List<Disturbance> lostMessages() {
        SentMessages messages = new SentMessages();
        reruns.repeat(messages);
        return messages.lost().stream()
                .filter(message -> !message.isCut())
                .<Disturbance>map(message -> new Disturbance.OfFault(message.asFault()))
                .filter(this::precedesFailure)
                .toList();
    }

    private static ImmutableList<Disturbance> both(Iterable<Disturbance> first, Iterable<Disturbance> second) {
        return ImmutableList.copyOf(Iterables.concat(first, second));
    }

    private boolean isEnough(Iterable<Disturbance> kept) {
        return !reruns.hasGivenUp() && rerunWith(kept).filter(symptom::showsIn).isPresent();
    }

    private Optional<RunResult> rerunWith(Iterable<Disturbance> kept) {
        return reruns.with(both(kept, fixed));
    }

    private Optional<Verdict> otherVerdict(List<Disturbance> causes) {
        RunResult rerun = rerunWith(causes).orElseThrow();
        if (symptom instanceof Symptom.OfCheck untested && untested.verdict().holds()) {
            String reason = Failure.withoutNumbers(untested.verdict());
            return Optional.of(rerun.verdicts().get(untested.position()))
                    .filter(again -> !Failure.withoutNumbers(again).equals(reason));
        }
        return Failure.of(run)
                .filter(failure -> failure.in(rerun).isEmpty())
                .map(failure -> rerun.verdicts().get(failure.position()));
    }
}
