package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.check.Verdict;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.trail.Causes;
import dsim.scenarios.trail.Disturbance;
import dsim.scenarios.trail.Disturbance.Noise;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the causes of a failed or vacuous run by experiment. It leaves out faults as long as the {@link Symptom} stays, and then tries
 * to replace random loss by single lost messages. Users' programs are never rerun, because they are slow.
 *
 * <p>If either of two disturbances is enough, the search tends to keep the later entry, which is the fault that the user has added.
 */
final class CauseSearch {

    /** More lost messages than this tell a reader no more than "the random loss". */
    private static final int MESSAGES_MAX = 4;

    private final RunResult run;
    private final Symptom symptom;
    private final Optional<Verdict> check;
    private final Reruns reruns;

    /** A fault that had no effect stays in every rerun. */
    private final List<Disturbance> fixed;

    CauseSearch(RunResult run, Symptom symptom, List<? extends TraceSink> listeners) {
        this.run = run;
        this.symptom = symptom;
        this.check = symptom instanceof Symptom.OfCheck of ? Optional.of(of.verdict()) : Optional.empty();
        this.fixed =
                symptom instanceof Symptom.IdleFault idle ? List.of(new Disturbance.OfFault(idle.fault())) : List.of();
        this.reruns = new Reruns(run, listeners);
    }

    Causes causes() {
        List<Disturbance> suspects = new ArrayList<>(reruns.disturbances());
        suspects.removeIf(suspect -> fixed.contains(suspect) || !precedesFailure(suspect));
        Optional<ImmutableList<Disturbance>> fewest =
                run.scenario().hasPrograms() ? Optional.empty() : fewest(suspects);

        Optional<ImmutableList<Disturbance>> enough =
                fewest.map(found -> withSingleMessages(found).orElse(found));
        enough.ifPresent(suspects::removeAll);
        if (!enough.equals(fewest)) {
            suspects.remove(Noise.LOSS); // its messages are among the causes
        }
        return new Causes(
                check, enough, ImmutableList.copyOf(suspects), enough.flatMap(this::otherVerdict), reruns.count());
    }

    private boolean precedesFailure(Disturbance suspect) {
        return !(suspect instanceof Disturbance.OfFault fault)
                || fault.line().armedAtNanos().orElse(Long.MAX_VALUE) <= failureNanos();
    }

    /** The time from which nothing can change the symptom. A crash has its effect at once, or never. */
    private long failureNanos() {
        if (symptom instanceof Symptom.IdleFault idle
                && idle.fault().entry().fault().kind().takesDown()) {
            return idle.fault().armedAtNanos().orElse(run.virtualNanos());
        }
        return check.filter(verdict -> !verdict.holds()).map(Verdict::atNanos).orElse(run.virtualNanos());
    }

    /** A part of the suspects that is enough, and from which no suspect can be left out; empty if the reruns have shown no such part. */
    private Optional<ImmutableList<Disturbance>> fewest(List<Disturbance> suspects) {
        ImmutableList<Disturbance> fewest = Minimizer.minimal(suspects, this::isEnough);
        return isEnough(fewest) && !reruns.hasGivenUp() ? Optional.of(fewest) : Optional.empty();
    }

    /** Replaces random loss by a few datagrams that the original run has lost. TCP repeats what is lost, so it offers no messages. */
    private Optional<ImmutableList<Disturbance>> withSingleMessages(List<Disturbance> causes) {
        List<Disturbance> others = new ArrayList<>(causes);
        if (!others.remove(Noise.LOSS)) {
            return Optional.empty();
        }
        SentMessages messages = new SentMessages();
        reruns.repeat(messages);
        List<Disturbance> lost = messages.lost().stream()
                .filter(message -> !message.isCut())
                .<Disturbance>map(message -> new Disturbance.OfFault(message.asFault()))
                .filter(this::precedesFailure)
                .toList();
        return SingleMessages.fewest(lost, some -> isEnough(Iterables.concat(others, some)), MESSAGES_MAX)
                .flatMap(few -> fewest(ImmutableList.copyOf(Iterables.concat(others, few))))
                .map(found -> betterMessage(found, lost).orElse(found));
    }

    /** If a single cause makes the check fail for another node, one of the lost messages may give the original failure. */
    private Optional<ImmutableList<Disturbance>> betterMessage(List<Disturbance> causes, List<Disturbance> lost) {
        if (causes.size() != 1 || otherVerdict(causes).isEmpty()) {
            return Optional.empty();
        }
        return SingleMessages.fewest(
                lost, some -> isEnough(some) && otherVerdict(some).isEmpty(), 1);
    }

    private boolean isEnough(Iterable<Disturbance> kept) {
        return !reruns.hasGivenUp() && rerunWith(kept).filter(symptom::showsIn).isPresent();
    }

    private Optional<RunResult> rerunWith(Iterable<Disturbance> kept) {
        return reruns.with(ImmutableList.copyOf(Iterables.concat(kept, fixed)));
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
