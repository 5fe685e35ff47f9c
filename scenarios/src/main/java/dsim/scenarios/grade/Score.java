package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import dsim.document.Status;
import dsim.scenarios.program.Duty;
import dsim.scenarios.run.seeds.Outcomes;
import dsim.scenarios.run.seeds.RunOutcome;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The points of one student. As with the [Mark], a duty passes if it does with every seed, fails if it does by the
/// student's fault with any, and is open otherwise.
record Score(ImmutableList<Duty> duties) {

    /// The duties that any of these students were given, in their order. A checker names none for a program that it
    /// cannot judge. If the class list changes the wording of a check, its duty has the most frequent wording.
    static ImmutableList<Duty> dutiesOf(Stream<Mark> marks) {
        return marks
                .flatMap(mark -> Stream.concat(
                        mark.runs().stream().flatMap(run -> run.duties().stream()),
                        mark.submission().checksWithPoints().values().stream()))
                .collect(Collectors.groupingBy(Duty::id, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Score::withUsualName)
                .collect(ImmutableList.toImmutableList());
    }

    private static Duty withUsualName(List<Duty> same) {
        ImmutableMultiset<String> names = ImmutableMultiset.copyOf(Lists.transform(same, Duty::name));
        return Collections.max(same, Comparator.comparingInt(duty -> names.count(duty.name())));
    }

    static Score of(Mark mark, List<Duty> ofClass) {
        return new Score(ofClass.stream()
                .flatMap(duty -> mark.submission().own(duty).stream())
                .map(duty -> judged(duty, mark))
                .collect(ImmutableList.toImmutableList()));
    }

    Optional<Duty> find(Duty.Id id) {
        return duties.stream().filter(duty -> duty.id().equals(id)).findFirst();
    }

    private static Duty judged(Duty duty, Mark mark) {
        Mark.Finding finding = mark.finding();
        return switch (finding.kind()) {
            case NO_PROGRAM, BROKEN -> duty.judged(Status.FAIL, finding.kind().toString());
            case NO_FOLDER, OTHER_FILES, NOT_STARTED ->
                duty.judged(Status.VACUOUS, finding.kind().toString());
            default -> inAllRuns(duty, mark);
        };
    }

    private static Duty inAllRuns(Duty duty, Mark mark) {
        Function<GradedRun, RunOutcome> outcome = run ->
                RunOutcome.of(inRun(duty, run, mark).status(), run.summary().isBadLuck());
        ListMultimap<RunOutcome, Duty> results = LinkedListMultimap.create();
        for (GradedRun run : mark.runs()) {
            results.put(outcome.apply(run), inRun(duty, run, mark));
        }
        Duty own = results.values().stream().findFirst().orElse(duty);
        mark.obstacle()
                .ifPresent(cause -> results.put(
                        RunOutcome.VACUOUS, own.judged(Status.VACUOUS, String.valueOf(cause.getMessage()))));
        Outcomes outcomes =
                Outcomes.of(mark.runs(), outcome, run -> run.summary().faults());
        return switch (outcomes.verdict(Outcomes.Demand.EVERY_RUN)) {
            case PASS ->
                mark.obstacle().isPresent()
                        ? results.get(RunOutcome.VACUOUS).getFirst()
                        : Collections.min(
                                results.get(RunOutcome.PASS),
                                Comparator.comparing(passed -> passed.reason().isEmpty()));
            case FAIL -> results.get(RunOutcome.FAIL).getFirst();
            default ->
                results.get(RunOutcome.VACUOUS).stream()
                        .findFirst()
                        .orElse(own.judged(Status.VACUOUS, outcomes.lack().orElse(Mark.NO_FAULT_HIT)));
        };
    }

    private static Duty inRun(Duty duty, GradedRun run, Mark mark) {
        Duty result = run.duties().stream()
                .filter(each -> each.id().equals(duty.id()))
                .findFirst()
                .orElse(duty.judged(Status.VACUOUS, run.doubtOfChecker().orElse("it was not judged")));
        if (result.status() == Status.FAIL
                && mark.failedIn(run).stream().noneMatch(failure -> failure.id().equals(duty.id()))) {
            result = result.judged(Status.VACUOUS, "the program may not be the cause: " + result.reason());
        }
        return result.status() == Status.PASS
                ? result
                : new Duty(
                        result.id(),
                        result.name(),
                        result.points(),
                        result.status(),
                        "seed " + run.seed() + ": " + result.reason(),
                        result.atNanos(),
                        result.nodes());
    }

    /// The points of the duties with a result.
    BigDecimal points(Status status) {
        return sum(duties.stream().filter(duty -> duty.status() == status));
    }

    /// What the checkers could not verify in the duties that have earned their points; empty if they have named
    /// nothing.
    String unverified() {
        return duties.stream()
                .filter(duty -> duty.status() == Status.PASS && !duty.reason().isEmpty())
                .map(duty -> duty.name() + ": " + duty.reason())
                .collect(Collectors.joining("; "));
    }

    BigDecimal possible() {
        return sum(duties.stream());
    }

    private static BigDecimal sum(Stream<Duty> duties) {
        return duties.map(Duty::points).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /// The score in words, such as `7 of 10 points, 2 open`.
    @Override
    public String toString() {
        BigDecimal open = points(Status.VACUOUS);
        return text(points(Status.PASS)) + " of " + text(possible()) + " points"
                + (open.signum() > 0 ? ", " + text(open) + " open" : "");
    }

    private static String text(BigDecimal points) {
        return points.stripTrailingZeros().toPlainString();
    }
}
